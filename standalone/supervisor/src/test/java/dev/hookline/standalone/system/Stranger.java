package dev.hookline.standalone.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.cli.installation.Installation;
import dev.hookline.config.Secret;
import dev.hookline.config.StackCredentials;
import dev.hookline.provider.HubSignature;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStore;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

/**
 * Probes every TCP port of a stack's processes as a local user without credentials would, to check
 * that access is denied.
 */
final class Stranger {
  /**
   * A Kafka DescribeCluster request, version 0, which both a broker and a controller answer if they
   * require no login.
   */
  private static final byte[] DESCRIBE_CLUSTER =
      HexFormat.of().parseHex("0000000d003c000000000001ffff000000");

  /** The state of a listening socket in /proc/net/tcp. */
  private static final String LISTEN = "0A";

  private final RunningStack stack;
  private final Installation installation;
  private final StackCredentials credentials;

  Stranger(RunningStack stack) {
    this.stack = stack;
    installation = stack.installation;
    credentials = new StackCredentials(installation.credentials().orElseThrow());
  }

  /**
   * Asserts that every port denies unauthenticated access, except the ports of {@code
   * openProcesses}.
   */
  void assertEveryPortRefuses(String... openProcesses) throws Exception {
    assertThat(listeningPorts(stack.state().supervisor().pid())).isEmpty();
    for (var process : stack.state().processes()) {
      List<Integer> ports = listeningPorts(process.pid());
      assertThat(ports).as(process.name()).isNotEmpty();
      if (!List.of(openProcesses).contains(process.name())) {
        for (int port : ports) {
          assertRefuses(process.name(), port);
        }
      }
    }
  }

  void assertPublicSecretIsRefused() throws IOException {
    String signature = HubSignature.sign(new byte[0], new Secret("demo-github-secret"));
    String header = "X-Hub-Signature-256: " + signature + "\r\n";
    assertThat(status(installation.gateway().getPort(), "POST /webhooks/github/acme", header))
        .isEqualTo(401);
  }

  void assertSecretsAreHidden() throws IOException {
    assertThat(permissions(stack.home)).isEqualTo("rwx------");
    assertThat(permissions(stack.home.resolve("kafka/server.properties"))).isEqualTo("rw-------");
    List<Path> secrets = new ArrayList<>(files(credentials.directory()));
    secrets.addAll(files(stack.home.resolve("passwords")));
    for (Path secret : secrets) {
      assertThat(permissions(secret)).as("%s", secret).isEqualTo("rw-------");
      for (ProcessHandle process : stack.processes()) {
        assertThat(Files.readString(Path.of("/proc/" + process.pid() + "/cmdline"), ISO_8859_1))
            .doesNotContain(Files.readString(secret, ISO_8859_1));
      }
    }
  }

  private void assertRefuses(String process, int port) throws Exception {
    switch (port == installation.firstAdmin().getPort() ? "admin" : process) {
      case "kafka" ->
          assertThat(exchange(port, DESCRIBE_CLUSTER, 1)).as("kafka %d", port).isEmpty();
      case "flink-jobmanager", "flink-tm-1", "flink-tm-2" -> assertNeedsCertificate(port);
      case "redis" ->
          assertThat(exchange(port, "DBSIZE\r\n".getBytes(ISO_8859_1), 7)).isEqualTo("-NOAUTH");
      case "postgres" ->
          assertThatThrownBy(
                  () ->
                      DriverManager.getConnection(
                              "jdbc:postgresql://127.0.0.1:" + port + "/hookline",
                              "hookline",
                              "guess")
                          .close())
              .hasMessageContaining("password authentication failed");
      case "clickhouse" -> assertThat(status(port, "GET /?query=SELECT+1")).isGreaterThan(400);
      case "gateway" -> assertThat(status(port, "POST /webhooks/github/acme")).isEqualTo(401);
      case "admin" -> assertNeedsToken(port, "/settings", "/settings/");
      case "worker" -> assertNeedsToken(port, "/tasks", "/alerts");
      case "console" -> assertThat(status(port, "GET /api/alerts")).isEqualTo(401);
      default -> throw new AssertionError("no check for port " + port + " of " + process);
    }
  }

  private static void assertNeedsToken(int port, String... paths) throws IOException {
    assertThat(status(port, "GET /livez")).isEqualTo(200);
    assertThat(status(port, "GET /metrics")).isEqualTo(200);
    for (String path : paths) {
      assertThat(status(port, "GET " + path)).as(path).isEqualTo(401);
    }
  }

  /** Asserts that a TLS handshake succeeds with the client certificate, and fails without it. */
  private void assertNeedsCertificate(int port) throws Exception {
    handshake(credentials.flinkTls(), port);
    var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(
        KeyStore.getInstance(
            credentials.flinkKeyStore().toFile(),
            StackCredentials.KEY_STORE_PASSWORD.toCharArray()));
    SSLContext withoutKey = SSLContext.getInstance("TLS");
    withoutKey.init(null, trust.getTrustManagers(), null);
    assertThatThrownBy(() -> handshake(withoutKey, port), "flink %d", port)
        .isInstanceOf(IOException.class);
  }

  private static void handshake(SSLContext tls, int port) throws IOException {
    try (SSLSocket socket = (SSLSocket) connect(tls.getSocketFactory(), port)) {
      socket.startHandshake();
    }
  }

  private static int status(int port, String methodAndPath, String... headerLines)
      throws IOException {
    String request =
        methodAndPath
            + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n"
            + String.join("", headerLines)
            + "X-GitHub-Event: ping\r\nX-GitHub-Delivery: 1\r\nContent-Length: 0\r\n\r\n";
    String response = exchange(port, request.getBytes(ISO_8859_1), "HTTP/1.1 200".length());
    return Integer.parseInt(response.substring("HTTP/1.1 ".length()));
  }

  private static String exchange(int port, byte[] request, int maxBytes) throws IOException {
    try (Socket socket = connect(SocketFactory.getDefault(), port)) {
      socket.getOutputStream().write(request);
      return new String(socket.getInputStream().readNBytes(maxBytes), ISO_8859_1);
    }
  }

  private static Socket connect(SocketFactory factory, int port) throws IOException {
    Socket socket = factory.createSocket("127.0.0.1", port);
    socket.setSoTimeout((int) RunningStack.TIMEOUT.toMillis());
    return socket;
  }

  private static List<Integer> listeningPorts(long pid) throws IOException {
    Set<String> descriptors = new HashSet<>();
    for (Path descriptor : files(Path.of("/proc/" + pid + "/fd"))) {
      try {
        descriptors.add(Files.readSymbolicLink(descriptor).toString());
      } catch (NoSuchFileException e) {
        // closed since the listing
      }
    }
    List<String> sockets = new ArrayList<>(Files.readAllLines(Path.of("/proc/net/tcp")));
    if (Files.exists(Path.of("/proc/net/tcp6"))) {
      sockets.addAll(Files.readAllLines(Path.of("/proc/net/tcp6")));
    }
    // Field 1 is the local address, 3 the state, and 9 the inode: proc_net(5).
    return sockets.stream()
        .map(line -> line.strip().split(" +"))
        .filter(fields -> fields[3].equals(LISTEN))
        .filter(fields -> descriptors.contains("socket:[" + fields[9] + "]"))
        .map(fields -> Integer.parseInt(fields[1].substring(fields[1].indexOf(':') + 1), 16))
        .toList();
  }

  private static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }

  private static String permissions(Path file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
