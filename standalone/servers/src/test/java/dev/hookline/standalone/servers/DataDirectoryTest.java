package dev.hookline.standalone.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DataDirectoryTest {
  @TempDir Path temp;

  @ParameterizedTest
  @ValueSource(strings = {"a,b", "a:b", "a'b", "a\"b", "a\\b", "100%d", "a*", "${x}", "a\nb"})
  void rejectsAPathThatAServerWouldMisread(String name) {
    assertThatThrownBy(new DataDirectory(temp.resolve(name))::makePrivate)
        .hasMessageContaining("set HOOKLINE_HOME");
    assertThat(temp).isEmptyDirectory();
  }

  @Test
  void namesTheWayOutIfItCannotBeCreated() throws IOException {
    Path home = Files.createFile(temp.resolve("file")).resolve("home");
    assertThatThrownBy(new DataDirectory(home)::makePrivate)
        .hasMessageContaining("set HOOKLINE_HOME");
  }

  @Test
  void reportsAStoredPortThatIsInUse() throws IOException {
    DataDirectory directory = new DataDirectory(temp);
    directory.requireStoredPortFree("gateway");
    int port = directory.choosePort("gateway", 0);
    try (ServerSocket other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(() -> directory.requireStoredPortFree("gateway"))
          .hasMessageContaining(other.getLocalPort() + ": the port is in use");
    }
  }
}
