package dev.hookline.bench.gateway;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hookline.bench.Deliveries;
import dev.hookline.config.Secret;
import dev.hookline.provider.HubSignature;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;

/**
 * Posts signed deliveries over plain sockets: the load shares its cores with the server, so it must
 * cost little.
 */
final class HttpLoad implements OpenLoop.Endpoint, AutoCloseable {
  private static final String REQUEST_PREFIX =
      "POST /webhooks/github/acme HTTP/1.1\r\nX-GitHub-Delivery: ";
  private final Selector selector = Selector.open();
  private final List<ByteBuffer> requests = new ArrayList<>();
  private final Deque<Connection> idle = new ConcurrentLinkedDeque<>();

  HttpLoad(int port, Deliveries deliveries, Secret secret) throws IOException {
    for (Deliveries.Body body : deliveries.bodies()) {
      byte[] head =
          String.join(
                  "\r\n",
                  REQUEST_PREFIX + Deliveries.newId(),
                  "Host: localhost",
                  "Content-Type: application/json",
                  "Content-Length: " + body.bytes().length,
                  "X-GitHub-Event: " + body.eventType(),
                  "X-GitHub-Hook-ID: 1",
                  "X-Hub-Signature-256: " + HubSignature.sign(body.bytes(), secret),
                  "\r\n")
              .getBytes(ISO_8859_1);
      requests.add(
          ByteBuffer.allocateDirect(head.length + body.bytes().length).put(head).put(body.bytes()));
    }
    for (int i = 0; i < OpenLoop.MAX_IN_FLIGHT; i++) {
      idle.add(new Connection(port));
    }
    Thread reader = new Thread(this::readResponses, "responses");
    reader.setDaemon(true);
    reader.start();
  }

  @Override
  public void send(int number, Consumer<Exception> onResponse) throws IOException {
    Connection connection = idle.remove();
    connection.onResponse = onResponse;
    ByteBuffer request = requests.get(number % requests.size()).clear();
    request.put(REQUEST_PREFIX.length(), Deliveries.newId().getBytes(ISO_8859_1));
    while (request.hasRemaining()) { // the socket's buffer is empty, and larger than a request
      connection.channel.write(request);
    }
  }

  private void readResponses() {
    try {
      while (selector.isOpen()) {
        selector.select(key -> ((Connection) key.attachment()).read(key));
      }
    } catch (IOException | ClosedSelectorException e) {
      // OpenLoop reports the responses that are missing
    }
  }

  @Override
  public void close() throws IOException {
    selector.close();
    for (Connection connection : idle) {
      connection.channel.close();
    }
  }

  private final class Connection {
    private final SocketChannel channel;
    private final ByteBuffer response = ByteBuffer.allocate(2048);
    private volatile Consumer<Exception> onResponse = error -> {};

    Connection(int port) throws IOException {
      channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
      channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
    }

    /** Both servers respond with one flat JSON object, so a brace ends the response. */
    void read(SelectionKey key) {
      Consumer<Exception> callback = onResponse;
      try {
        if (channel.read(response) < 0) {
          throw new IOException("the server closed the connection");
        }
        String text = new String(response.array(), 0, response.position(), ISO_8859_1);
        if (text.endsWith("}")) {
          response.clear();
          idle.add(this);
          callback.accept(text.startsWith("HTTP/1.1 202") ? null : new IOException(text));
        }
      } catch (IOException e) {
        key.cancel();
        callback.accept(e);
      }
    }
  }
}
