package dev.hookline.cli.send;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A server that accepts connections, but either never responds or never finishes its response. */
public final class SilentServer implements AutoCloseable {

  private final ServerSocket server;
  private final Queue<Socket> taken = new ConcurrentLinkedQueue<>();
  private final String beginning;

  /**
   * Starts listening on a free port.
   *
   * @param beginning the start of the response to every request; empty for none
   */
  public SilentServer(String beginning) {
    this.beginning = beginning;
    try {
      server = new ServerSocket(0, 500, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread thread = new Thread(this::take, "mute-server");
    thread.setDaemon(true);
    thread.start();
  }

  public URI uri() {
    return URI.create("http://127.0.0.1:" + server.getLocalPort());
  }

  /** Reads from the first connection until its sender hangs up. */
  void awaitHangUp() throws IOException {
    Socket first = taken.element();
    first.setSoTimeout(60_000);
    try {
      first.getInputStream().transferTo(OutputStream.nullOutputStream());
    } catch (SocketException e) {
      // A reset is also a hang-up. A timeout is no SocketException.
    }
  }

  private void take() {
    try {
      while (true) {
        Socket socket = server.accept();
        taken.add(socket);
        socket.getOutputStream().write(beginning.getBytes(US_ASCII));
      }
    } catch (IOException e) {
      // the server was closed
    }
  }

  @Override
  public void close() {
    try {
      server.close();
      for (Socket socket : taken) {
        socket.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
