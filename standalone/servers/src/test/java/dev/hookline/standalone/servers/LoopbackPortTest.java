package dev.hookline.standalone.servers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class LoopbackPortTest {

  @Test
  void readsWhereTheKernelsEphemeralPortsBegin() throws IOException {
    Process cat = new ProcessBuilder("cat", "/proc/sys/net/ipv4/ip_local_port_range").start();
    String range = new String(cat.getInputStream().readAllBytes(), UTF_8).strip();
    assumeFalse(range.isEmpty(), "the kernel does not show its port range");

    assertThat(range).matches(LoopbackPort.ephemeralLow() + "\\s+\\d+");
  }
}
