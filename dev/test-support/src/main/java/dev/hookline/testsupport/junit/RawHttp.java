package dev.hookline.testsupport.junit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/**
 * Sends a GET request to the loopback interface with arbitrary headers. Tests need it because
 * Java's HTTP client does not allow setting the Host header.
 */
public final class RawHttp {
  private static final int TIMEOUT_MILLIS = 120_000;

  private RawHttp() {}

  /**
   * Sends a GET request, and returns the response with its headers and body. The leading HTTP
   * version is removed, so the text starts with the status, such as "200 OK".
   */
  public static String get(int port, String path, String... headers) throws IOException {
    return getFrom("127.0.0.1", port, path, headers);
  }

  /** Like {@link #get}, but connects from another local address, such as 127.0.0.2. */
  public static String getFrom(String address, int port, String path, String... headers)
      throws IOException {
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), port, InetAddress.getByName(address), 0)) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      String request = "GET " + path + " HTTP/1.0\r\n" + String.join("\r\n", headers) + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8)
          .substring("HTTP/1.1 ".length());
    }
  }
}
