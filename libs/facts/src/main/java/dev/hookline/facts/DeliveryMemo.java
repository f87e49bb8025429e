package dev.hookline.facts;

/**
 * Keeps intermediate results of {@link DeliveryFacts} from one computation of a scope to the next.
 * A memo never changes the rows. It is not thread-safe.
 */
public final class DeliveryMemo {}
