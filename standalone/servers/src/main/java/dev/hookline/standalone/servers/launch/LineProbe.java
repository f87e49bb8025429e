package dev.hookline.standalone.servers.launch;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;

/** Sends a short request to a server on 127.0.0.1, with time limits. */
public final class LineProbe {
  private static final int LIMIT_MILLIS = 1_000;

  private LineProbe() {}

  /** Whether the server's answer starts with the given text. */
  public static boolean answers(int port, String question, String answer) {
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(LIMIT_MILLIS);
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), LIMIT_MILLIS);
      socket.getOutputStream().write(question.getBytes(StandardCharsets.US_ASCII));
      byte[] got = socket.getInputStream().readNBytes(answer.length());
      return new String(got, StandardCharsets.US_ASCII).equals(answer);
    } catch (IOException e) {
      return false;
    }
  }
}
