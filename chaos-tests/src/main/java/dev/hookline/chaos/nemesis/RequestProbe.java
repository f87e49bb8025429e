package dev.hookline.chaos.nemesis;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;

/** Sends a request to which a running server responds at once. */
final class RequestProbe {

  private static final int TIMEOUT_MILLIS = 700;
  private static final byte[] HTTP = "GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] REDIS = "PING\r\n".getBytes(StandardCharsets.US_ASCII);

  /** ApiVersions (key 18), version 0, correlation id 1, no client id. */
  private static final byte[] KAFKA = {0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, -1, -1};

  private RequestProbe() {}

  static boolean timesOut(String endpoint) {
    byte[] request =
        endpoint.startsWith("redis://") ? REDIS : endpoint.contains("://") ? HTTP : KAFKA;
    int port = Integer.parseInt(endpoint.substring(endpoint.lastIndexOf(':') + 1));
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MILLIS);
      socket.getOutputStream().write(request);
      var unused = socket.getInputStream().read();
      return false;
    } catch (IOException e) {
      return e instanceof SocketTimeoutException;
    }
  }
}
