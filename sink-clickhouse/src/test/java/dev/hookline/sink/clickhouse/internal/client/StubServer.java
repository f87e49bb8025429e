package dev.hookline.sink.clickhouse.internal.client;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * A minimal HTTP server for responses that a healthy ClickHouse cannot be made to give: too many
 * parts, 200 with an exception header, no response, a closed connection. Everything else is tested
 * against the real engine.
 */
public final class StubServer implements AutoCloseable {

  /** A received request, with lower-case header names and a de-chunked body. */
  public record Request(Map<String, String> parameters, Map<String, String> headers, byte[] body) {}

  /** What the server does after it has read a request. */
  public interface Response {
    void send(Socket socket) throws IOException;
  }

  private final ServerSocket serverSocket;
  private final Thread acceptor;
  private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
  private final List<Request> requests = new CopyOnWriteArrayList<>();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
  private volatile boolean readsNothing;

  /** Starts listening on a free port. */
  public StubServer() {
    try {
      serverSocket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    acceptor = daemon(this::accept);
  }

  /** Such as {@code http://127.0.0.1:18123}. */
  public String endpoint() {
    return "http://127.0.0.1:" + serverSocket.getLocalPort();
  }

  /** Queues a response. When the queue is empty, every request succeeds. */
  public StubServer then(Response response) {
    responses.add(response);
    return this;
  }

  /** Accepts further connections without reading from them, like a paused process. */
  void readNothing() {
    readsNothing = true;
  }

  /** Returns the requests that were received completely. */
  public List<Request> requests() {
    return requests;
  }

  /** 200 without a body. */
  public static Response success() {
    return response(200, 0, "");
  }

  /** Returns a response with this status and body. A non-zero code is sent as exception header. */
  public static Response response(int status, int exceptionCode, String body) {
    return socket -> {
      byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
      StringBuilder head = new StringBuilder("HTTP/1.1 " + status + " Reason\r\n");
      head.append("Content-Length: ").append(bytes.length).append("\r\n");
      if (exceptionCode != 0) {
        head.append("X-ClickHouse-Exception-Code: ").append(exceptionCode).append("\r\n");
      }
      OutputStream out = socket.getOutputStream();
      out.write(head.append("\r\n").toString().getBytes(StandardCharsets.US_ASCII));
      out.write(bytes);
      out.flush();
    };
  }

  /** Returns an error response in ClickHouse's format. */
  public static Response failure(int status, int code) {
    return response(status, code, "Code: " + code + ". DB::Exception: as scripted (version 26.7)");
  }

  /** Keeps the connection open without responding. */
  static Response noResponse() {
    return socket -> {};
  }

  /** Closes the connection without responding. */
  static Response closeConnection() {
    return Socket::close;
  }

  /** Sends one byte every 50 ms forever, so that no read timeout fires. */
  static Response endlessResponse() {
    return socket -> {
      OutputStream out = socket.getOutputStream();
      out.write(
          "HTTP/1.1 200 OK\r\nContent-Length: 1000000\r\nX: ".getBytes(StandardCharsets.US_ASCII));
      try {
        while (!Thread.interrupted()) {
          out.write('x');
          out.flush();
          synchronized (socket) {
            socket.wait(50);
          }
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    };
  }

  private void accept() {
    while (!serverSocket.isClosed()) {
      try {
        Socket socket = serverSocket.accept();
        sockets.add(socket);
        if (!readsNothing) {
          daemon(() -> serve(socket));
        }
      } catch (IOException e) {
        return;
      }
    }
  }

  private void serve(Socket socket) {
    try {
      InputStream in = new BufferedInputStream(socket.getInputStream());
      String line;
      while ((line = line(in)) != null && !line.isEmpty()) {
        requests.add(read(line, in));
        Response response = responses.poll();
        (response == null ? success() : response).send(socket);
      }
    } catch (IOException e) {
      // Some tests close the client's connection on purpose.
    }
  }

  private static Request read(String requestLine, InputStream in) throws IOException {
    Map<String, String> headers = new HashMap<>();
    String line;
    while ((line = line(in)) != null && !line.isEmpty()) {
      int colon = line.indexOf(':');
      headers.put(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }
    Map<String, String> parameters = new HashMap<>();
    String target = requestLine.split(" ", 3)[1];
    for (String pair : target.substring(target.indexOf('?') + 1).split("&", -1)) {
      String[] parts = pair.split("=", 2);
      parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
    }
    return new Request(parameters, headers, body(headers, in));
  }

  private static byte[] body(Map<String, String> headers, InputStream in) throws IOException {
    if (!"chunked".equals(headers.get("transfer-encoding"))) {
      return in.readNBytes(Integer.parseInt(headers.getOrDefault("content-length", "0")));
    }
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    int size;
    while ((size = Integer.parseInt(line(in), 16)) > 0) {
      body.write(in.readNBytes(size));
      line(in);
    }
    line(in);
    return body.toByteArray();
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    int c;
    while ((c = in.read()) >= 0) {
      if (c == '\n') {
        return line.toString();
      }
      if (c != '\r') {
        line.append((char) c);
      }
    }
    return null;
  }

  private static Thread daemon(Runnable work) {
    Thread thread = new Thread(work, "stub-clickhouse");
    thread.setDaemon(true);
    thread.start();
    return thread;
  }

  @Override
  public void close() {
    try {
      serverSocket.close();
      // The port stays open until the blocked accept() has returned.
      TimeUnit.MINUTES.timedJoin(acceptor, 1);
      for (Socket socket : sockets) {
        socket.close();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
