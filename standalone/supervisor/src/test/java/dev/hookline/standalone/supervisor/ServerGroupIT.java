package dev.hookline.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

class ServerGroupIT {
  private static final Path DIST = Checkout.dist();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path data;

  private final List<String> lines = Collections.synchronizedList(new ArrayList<>());

  @Test
  void aGroupLocksItsDirectoryAndStopsInReverseOrder() {
    ServerGroup stack = stack(List.of(ServerType.KAFKA, ServerType.REDIS)).start();
    List<ManagedService> services = stack.services();
    try {
      assertThat(services).extracting(ManagedService::name).containsExactly("kafka", "redis");
      assertThat(services).allMatch(ManagedService::isAlive);
      assertThatThrownBy(() -> stack(List.of(ServerType.REDIS)).start())
          .isInstanceOf(StandaloneException.class)
          .hasMessageContaining("another stack runs on");
    } finally {
      lines.clear();
      stack.close();
    }
    assertThat(lines).containsExactly("stopping redis", "stopping kafka");
    assertThat(services).noneMatch(service -> ProcessHandle.of(service.pid()).isPresent());
    assertThat(services).allMatch(service -> Files.exists(service.log()));
    assertThat(data.resolve("pids")).isEmptyDirectory();
  }

  @Test
  void aPortInUseStopsTheStartWithItsNumberAndSettingAndLeavesNothing() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();
      ServerGroup.Builder builder =
          stack(List.of(ServerType.KAFKA, ServerType.REDIS)).port(ServerType.KAFKA, port);

      assertThatThrownBy(builder::start)
          .isInstanceOf(StandaloneException.class)
          .hasMessageContaining("kafka cannot listen on 127.0.0.1:" + port)
          .hasMessageContaining("HOOKLINE_KAFKA_PORT")
          .hasMessageNotContaining("\n");
      assertThat(lines).contains("stopping redis");
      assertThat(data.resolve("pids")).isEmptyDirectory();
    }
  }

  @Test
  void aDirectoryWithoutJarsIsNamedWithTheRemedy() {
    ServerGroup.Builder builder =
        ServerGroup.builder(data, data.resolve("nothing"))
            .progress(lines::add)
            .servers(List.of(ServerType.KAFKA));
    assertThatThrownBy(builder::start)
        .isInstanceOf(StandaloneException.class)
        .hasMessageContaining("kafka has no jars in " + data.resolve("nothing"));
  }

  private ServerGroup.Builder stack(List<ServerType> parts) {
    return ServerGroup.builder(data, DIST).progress(lines::add).servers(parts);
  }
}
