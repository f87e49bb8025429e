package dev.hookline.standalone.servers.launch;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Sends a short request to a server on 127.0.0.1, with timeouts. */
public final class LineProbe {
  private static final int TIMEOUT_MILLIS = 1_000;

  private LineProbe() {}

  /** Whether the server's response starts with the given text. */
  public static boolean respondsWith(int port, String request, String response) {
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MILLIS);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      byte[] got = socket.getInputStream().readNBytes(response.length());
      return new String(got, StandardCharsets.US_ASCII).equals(response);
    } catch (IOException e) {
      return false;
    }
  }
}
