package dev.hookline.standalone.servers;

import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Where a component runs. Only the chaos suite has other hosts than {@link #LOCAL}.
 *
 * @param address the IPv4 address on which the component listens
 * @param launcher returns a command that replaces itself with the given command on this host
 */
public record Host(String address, UnaryOperator<List<String>> launcher) {

  /** This machine's loopback interface. */
  public static final Host LOCAL = new Host("127.0.0.1", UnaryOperator.identity());

  /** Returns the command that runs a program on this host. */
  public List<String> command(List<String> program) {
    return launcher.apply(program);
  }
}
