package dev.hookline.standalone.servers;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The network host on which a component runs. It is always {@link #LOCAL}, except in the chaos
 * suite.
 *
 * @param address the IPv4 address on which the component listens
 * @param launcher wraps a command line so that it runs on this host; the wrapper must {@code exec}
 *     the command
 */
public record Host(String address, UnaryOperator<List<String>> launcher) {

  /** This machine's loopback interface. */
  public static final Host LOCAL = new Host("127.0.0.1", UnaryOperator.identity());

  /** Returns the command that runs a program on this host. */
  public List<String> command(List<String> program) {
    return launcher.apply(program);
  }
}
