package dev.hookline.testsupport.proxy;

import dev.hookline.standalone.servers.StandaloneException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ServerSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * A TCP proxy on 127.0.0.1 that causes network faults on demand: it cuts or delays connections,
 * cuts a request in its body, holds a request, or drops a response. Thread-safe.
 */
public final class FaultyProxy implements AutoCloseable {
  /**
   * The maximum number of open connections, beyond which new ones are closed at once. It is enough
   * for all Kafka clients of a stack, and for the connections that killed clients leave behind.
   */
  private static final int MAX_CONNECTIONS = 512;

  static final int CONNECT_TIMEOUT_MILLIS = 3000;

  private final ServerSocket listener;
  private final InetSocketAddress target;
  private final Set<ProxiedConnection> connections = ConcurrentHashMap.newKeySet();
  private final Queue<OneShotFault> faults = new ConcurrentLinkedQueue<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Queue<RequestHold> holds = new ConcurrentLinkedQueue<>();
  private final Queue<ResponseCounter> counters = new ConcurrentLinkedQueue<>();
  private final AtomicLong accepted = new AtomicLong();
  private final AtomicLong cut = new AtomicLong();
  private final AtomicLong delayed = new AtomicLong();
  private volatile boolean cutting;
  private volatile Duration delay = Duration.ZERO;

  private FaultyProxy(ServerSocket listener, InetSocketAddress target) {
    this.listener = listener;
    this.target = target;
  }

  /**
   * Opens a proxy on a free port.
   *
   * @param port the server's port on 127.0.0.1; the server may start later
   */
  public static FaultyProxy to(int port) {
    return to(port, ServerSocketFactory.getDefault(), InetAddress.getLoopbackAddress());
  }

  /**
   * Opens a proxy with a custom socket factory, such as for TLS, or on an address that containers
   * can reach.
   */
  public static FaultyProxy to(int port, ServerSocketFactory sockets, InetAddress address) {
    return to(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), sockets, address);
  }

  /** Opens a proxy that listens on the given address and forwards to a server on any host. */
  public static FaultyProxy to(
      InetSocketAddress target, ServerSocketFactory sockets, InetAddress address) {
    try {
      ServerSocket listener = sockets.createServerSocket(0, 50, address);
      FaultyProxy proxy = new FaultyProxy(listener, target);
      Thread accepting = new Thread(proxy::accept, "faulty-proxy-" + listener.getLocalPort());
      accepting.setDaemon(true);
      accepting.start();
      return proxy;
    } catch (IOException e) {
      throw new StandaloneException("cannot open a proxy for " + target, e);
    }
  }

  public int port() {
    return listener.getLocalPort();
  }

  /** Returns the URL of the proxy, such as {@code http://127.0.0.1:18123}. */
  public String httpUrl() {
    return "http://127.0.0.1:" + port();
  }

  /** Returns the number of connections so far, including those that were cut at once. */
  public long connectionsMade() {
    return accepted.get();
  }

  /** Returns the number of connections that {@link #cut()} has closed. */
  public long connectionsCut() {
    return cut.get();
  }

  /** Returns the number of chunks that {@link #delay(Duration)} has delayed. */
  public long chunksDelayed() {
    return delayed.get();
  }

  /**
   * Returns to normal forwarding after {@link #cut()} or {@link #delay(Duration)}. Pending {@link
   * OneShotFault}s and holds stay active.
   */
  public void pass() {
    delay = Duration.ZERO;
    cutting = false;
  }

  /** Closes all connections, and closes every new connection until {@link #pass} is called. */
  public void cut() {
    cutting = true;
    for (ProxiedConnection connection : connections) {
      cut.incrementAndGet();
      connection.cut();
    }
  }

  /**
   * Delays each chunk of bytes in both directions, until {@link #pass} is called. If {@link #cut()}
   * is in effect, new connections are accepted again.
   */
  public void delay(Duration delay) {
    this.delay = delay;
    cutting = false;
  }

  /**
   * Cuts the connection partway through the body of the next matching request whose body is long
   * enough.
   *
   * @param marker a text in the request's head, such as {@code POST}
   * @param bytes the position of the cut in the body, counting the chunk headers of a chunked body
   */
  public OneShotFault cutBodyAfter(String marker, long bytes) {
    return arm(OneShotFault.cutBody(marker, bytes));
  }

  /**
   * Drops the next 200 response to a matching request, and cuts the connection.
   *
   * @param marker a text in the request's head, such as {@code POST}
   */
  public OneShotFault dropResponse(String marker) {
    return arm(OneShotFault.dropResponse(marker));
  }

  /**
   * Holds each matching request until the hold is released, up to 5 minutes.
   *
   * @param marker a text in the request's head
   */
  public RequestHold hold(String marker) {
    return add(new RequestHold(marker, Long.MAX_VALUE));
  }

  /**
   * Holds the next matching request until the hold is released, for up to 5 minutes. The request is
   * then forwarded on a new connection, even if the client has closed its own in the meantime (but
   * not after a TCP reset). This works only if the client sends the request line and headers in one
   * write.
   *
   * @param marker the text that the request line or a header must contain
   */
  public RequestHold holdOne(String marker) {
    return add(new RequestHold(marker, 1));
  }

  /**
   * Starts counting the responses that contain {@code text}, among the responses to requests that
   * contain {@code marker}.
   *
   * @param marker the text that the request line or a header must contain
   * @param text the text to find in the status line or headers, ignoring case, such as "HTTP/1.1
   *     500"
   */
  public ResponseCounter watch(String marker, String text) {
    ResponseCounter counter = new ResponseCounter(marker, text);
    counters.add(counter);
    return counter;
  }

  private RequestHold add(RequestHold hold) {
    holds.add(hold);
    return hold;
  }

  private OneShotFault arm(OneShotFault fault) {
    faults.add(fault);
    return fault;
  }

  /** Reserves and returns a fault that applies to a request, or returns null. */
  @Nullable OneShotFault claimFault(String requestHead) {
    faults.removeIf(OneShotFault::isOver);
    return faults.stream().filter(fault -> fault.claim(requestHead)).findFirst().orElse(null);
  }

  /** Returns the hold that applies to a request, or null. */
  @Nullable RequestHold claimHold(String requestHead) {
    holds.removeIf(RequestHold::isReleased);
    return holds.stream().filter(hold -> hold.claim(requestHead)).findFirst().orElse(null);
  }

  /** Returns the counters that must see a request's response. */
  List<ResponseCounter> counters(String requestHead) {
    counters.removeIf(ResponseCounter::isClosed);
    return counters.stream().filter(counter -> counter.matches(requestHead)).toList();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        accepted.incrementAndGet();
        if (cutting || connections.size() >= MAX_CONNECTIONS) {
          cut.addAndGet(cutting ? 1 : 0);
          closeQuietly(client);
        } else {
          connect(client);
        }
      } catch (IOException e) {
        // the proxy was closed, or the client is gone
      }
    }
  }

  private void connect(Socket client) {
    Socket server = new Socket();
    try {
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      server.connect(target, CONNECT_TIMEOUT_MILLIS);
    } catch (IOException e) {
      closeQuietly(client);
      closeQuietly(server);
      return;
    }

    ProxiedConnection connection = new ProxiedConnection(client, server, this);

    connections.add(connection);
    connection.start();
    if (cutting || listener.isClosed()) {
      connection.cut();
    }
  }

  void remove(ProxiedConnection ended) {
    connections.remove(ended);
  }

  /** Sleeps for the configured delay, if any, before a chunk is forwarded. */
  void awaitDelay() throws InterruptedException {
    Duration current = delay;
    if (current.isZero()) {
      return;
    }
    delayed.incrementAndGet();
    if (closed.await(current.toMillis(), TimeUnit.MILLISECONDS)) {
      throw new InterruptedException("the proxy is closed");
    }
  }

  @Override
  public void close() {
    closed.countDown();
    holds.forEach(RequestHold::release);
    closeQuietly(listener);
    connections.forEach(ProxiedConnection::cut);
  }

  static void closeQuietly(AutoCloseable socket) {
    try {
      socket.close();
    } catch (Exception e) {
      // Nothing more can be done with the socket.
    }
  }
}
