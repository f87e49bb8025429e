package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import java.util.Set;
import java.util.function.Function;

/** A kind of fault that a {@code ChaosPlugin} adds to the suite's built-in ones. */
public record PluginFault(
    String label, Set<Resource> resources, Function<ChaosStack, FaultInjector> injector)
    implements FaultKind {}
