package dev.hookline.gateway.testing;

import dev.hookline.gateway.GatewayMain;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A gateway as a process of its own, as it runs in production. */
public final class GatewayUnderTest implements AutoCloseable {

  private static final Pattern PORTS =
      Pattern.compile("accepting webhooks at http://[^:]+:([0-9]+)/.*at http://[^:]+:([0-9]+)");

  private final ChildProcess process;
  private Matcher ports;

  private GatewayUnderTest(ChildProcess process) {
    this.process = process;
  }

  /** Starts the process, which may exit at once. */
  public static GatewayUnderTest launch(
      Path directory,
      String name,
      List<String> jvm,
      List<String> arguments,
      Map<String, String> env) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvm);
    command.addAll(
        List.of("-cp", System.getProperty("java.class.path"), GatewayMain.class.getName()));
    command.addAll(arguments);
    return new GatewayUnderTest(
        ChildProcess.builder(name, command)
            .workingDirectory(Checkout.root())
            .log(directory.resolve(name + ".log"))
            .environment(env)
            .start());
  }

  /** Waits until it listens. */
  public GatewayUnderTest awaitListening() {
    process.awaitReady("its ports in its log", this::findPorts, Duration.ofSeconds(90));
    return this;
  }

  private boolean findPorts() {
    Matcher matcher = PORTS.matcher(log());
    if (matcher.find()) {
      ports = matcher;
    }
    return ports != null;
  }

  public int port() {
    return Integer.parseInt(ports.group(1));
  }

  public int adminPort() {
    return Integer.parseInt(ports.group(2));
  }

  public String log() {
    try {
      return Files.exists(process.log()) ? Files.readString(process.log()) : "";
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  public ChildProcess process() {
    return process;
  }

  @Override
  public void close() {
    process.close();
  }
}
