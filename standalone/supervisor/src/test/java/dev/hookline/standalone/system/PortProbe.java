package dev.hookline.standalone.system;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.Secret;
import dev.hookline.provider.HubSignature;
import java.io.IOException;
import java.net.Socket;
import java.security.cert.X509Certificate;
import java.sql.DriverManager;
import java.util.HexFormat;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** Asserts that one port of a test's stack refuses a client without credentials. */
record PortProbe(String host, int port) {
  private static final int TIMEOUT_MILLIS = 120_000;

  /**
   * A Kafka DescribeCluster request, version 0, which both a broker and a controller answer if they
   * require no login.
   */
  private static final byte[] DESCRIBE_CLUSTER =
      HexFormat.of().parseHex("0000000d003c000000000001ffff000000");

  /** A Hello packet of ClickHouse's native protocol, for the user default without a password. */
  private static final byte[] CLICKHOUSE_HELLO =
      HexFormat.of().parseHex("000178010ab3a903000764656661756c7400");

  private static final String CLICKHOUSE_EXCEPTION_PACKET = "\2";

  /** Speaks the protocol of the named process, and asserts that it asks for a credential. */
  void assertRefuses(String process) throws Exception {
    switch (process) {
      case "kafka" -> assertThat(exchange(DESCRIBE_CLUSTER, 1)).as("kafka %d", port).isEmpty();
      case "flink-jobmanager", "flink-tm-1", "flink-tm-2", "jobmanager", "taskmanager" ->
          assertNeedsCertificate();
      case "redis" ->
          assertThat(exchange("DBSIZE\r\n".getBytes(ISO_8859_1), 7)).isEqualTo("-NOAUTH");
      case "postgres" -> {
        String url = "jdbc:postgresql://%s:%d/hookline".formatted(host, port);
        assertThatThrownBy(() -> DriverManager.getConnection(url, "hookline", "guess").close())
            .hasMessageContaining("password authentication failed");
      }
      case "clickhouse" -> assertThat(status("GET /?query=SELECT+1")).isGreaterThan(400);
      case "clickhouse-native" ->
          assertThat(exchange(CLICKHOUSE_HELLO, 1)).isEqualTo(CLICKHOUSE_EXCEPTION_PACKET);
      case "gateway" -> assertThat(status("POST /webhooks/github/acme")).isEqualTo(401);
      case "admin" -> assertNeedsToken("/settings", "/settings/", "/refusals");
      case "worker" -> assertNeedsToken("/tasks", "/alerts");
      case "console" -> assertThat(status("GET /api/alerts")).isEqualTo(401);
      default -> throw new AssertionError("no check for port " + port + " of " + process);
    }
  }

  void assertPublicSecretIsRefused() throws IOException {
    String signature = HubSignature.sign(new byte[0], new Secret("demo-github-secret"));
    String header = "X-Hub-Signature-256: " + signature + "\r\n";
    assertThat(status("POST /webhooks/github/acme", header)).isEqualTo(401);
  }

  private void assertNeedsToken(String... paths) throws IOException {
    assertThat(status("GET /livez")).isEqualTo(200);
    assertThat(status("GET /metrics")).isEqualTo(200);
    for (String path : paths) {
      assertThat(status("GET " + path)).as(path).isEqualTo(401);
    }
  }

  /** Asserts that the port speaks TLS, and ends a handshake that lacks a client certificate. */
  private void assertNeedsCertificate() throws Exception {
    AnyServer trust = new AnyServer();
    SSLContext withoutKey = SSLContext.getInstance("TLS");
    withoutKey.init(null, new TrustManager[] {trust}, null);
    try (SSLSocket socket = (SSLSocket) connect(withoutKey.getSocketFactory())) {
      assertThatThrownBy(socket::startHandshake, "flink %d", port).isInstanceOf(IOException.class);
    }
    assertThat(trust.sawCertificate).as("flink %d speaks TLS", port).isTrue();
  }

  private static final class AnyServer implements X509TrustManager {
    boolean sawCertificate;

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {
      sawCertificate = true;
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {
      throw new UnsupportedOperationException();
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }

  private int status(String methodAndPath, String... headerLines) throws IOException {
    String request =
        methodAndPath
            + " HTTP/1.1\r\nHost: 127.0.0.1\r\nContent-Type: application/json\r\n"
            + String.join("", headerLines)
            + "X-GitHub-Event: ping\r\nX-GitHub-Delivery: 1\r\nContent-Length: 0\r\n\r\n";
    String response = exchange(request.getBytes(ISO_8859_1), "HTTP/1.1 200".length());
    return Integer.parseInt(response.substring("HTTP/1.1 ".length()));
  }

  private String exchange(byte[] request, int maxBytes) throws IOException {
    try (Socket socket = connect(SocketFactory.getDefault())) {
      socket.getOutputStream().write(request);
      return new String(socket.getInputStream().readNBytes(maxBytes), ISO_8859_1);
    }
  }

  private Socket connect(SocketFactory factory) throws IOException {
    Socket socket = factory.createSocket(host, port);
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return socket;
  }
}
