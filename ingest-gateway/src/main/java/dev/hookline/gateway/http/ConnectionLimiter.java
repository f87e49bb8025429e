package dev.hookline.gateway.http;

import dev.hookline.gateway.metrics.GatewayMetrics;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.internal.HttpConnection;

/**
 * Limits the number of connections and the number of header fields per request, which bounds the
 * memory that senders can occupy before a request reaches the gateway's own code.
 *
 * <p>At the limit, each new connection closes the connection that has gone longest without a new
 * request. Jetty's own connection limit stops accepting instead, which would lock out legitimate
 * senders.
 */
final class ConnectionLimiter extends HttpConnectionFactory implements Connection.Listener {

  /**
   * Jetty only limits the headers' total size, but 8 KiB of tiny fields would become thousands of
   * objects.
   */
  static final int MAX_HEADER_FIELDS = 100;

  /** The selectors also verify and parse the small bodies. */
  private static final int SELECTORS = Math.max(1, Runtime.getRuntime().availableProcessors() / 2);

  private final int maxConnections;
  private final GatewayMetrics metrics;

  /**
   * The open connections, least recently used first. Opening a connection and starting a request
   * both count as a use.
   */
  private final Set<Connection> open = new LinkedHashSet<>();

  ConnectionLimiter(HttpConfiguration http, int maxConnections, GatewayMetrics metrics) {
    super(http);
    // Each connection would get a trie of its own, which takes longer to search than to parse.
    http.setHeaderCacheSize(0);
    this.metrics = metrics;
    this.maxConnections = maxConnections;
  }

  /**
   * Creates the connector. Once half of the limit is in use, it accepts only one connection per
   * millisecond, so that a burst of connections cannot evict a legitimate sender before its request
   * has been read.
   */
  ServerConnector connector(Server server) {
    ServerConnector connector =
        new ServerConnector(server, 1, SELECTORS, this) {
          @Override
          public void accept(int acceptorId) throws IOException {
            if (isHalfFull()) {
              LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
            super.accept(acceptorId);
          }
        };
    // With the default of 50, a burst of connections delays others by a second or more.
    connector.setAcceptQueueSize(maxConnections);
    return connector;
  }

  private boolean isHalfFull() {
    synchronized (open) {
      return open.size() > maxConnections / 2;
    }
  }

  @Override
  public Connection newConnection(Connector connector, EndPoint endPoint) {
    HttpConnection connection = new LimitedConnection(connector, endPoint);
    connection.addEventListener(this);
    return configure(connection, connector, endPoint);
  }

  @Override
  public void onOpened(Connection connection) {
    Connection oldest;
    synchronized (open) {
      open.add(connection);
      if (open.size() <= maxConnections) {
        return;
      }
      oldest = open.iterator().next();
      open.remove(oldest);
    }
    oldest.getEndPoint().close();
    metrics.recordEvictedConnection();
  }

  @Override
  public void onClosed(Connection connection) {
    synchronized (open) {
      open.remove(connection);
    }
  }

  private void markUsed(Connection connection) {
    synchronized (open) {
      if (open.remove(connection)) {
        open.add(connection);
      }
    }
  }

  private final class LimitedConnection extends HttpConnection {

    LimitedConnection(Connector connector, EndPoint endPoint) {
      super(ConnectionLimiter.this.getHttpConfiguration(), connector, endPoint);
    }

    @Override
    protected RequestHandler newRequestHandler() {
      return new RequestHandler() {
        private int fields;

        @Override
        public void startRequest(String method, String uri, HttpVersion version) {
          fields = 0;
          markUsed(LimitedConnection.this);
          super.startRequest(method, uri, version);
        }

        @Override
        public void parsedHeader(HttpField field) {
          countField();
          super.parsedHeader(field);
        }

        @Override
        public void parsedTrailer(HttpField field) {
          countField();
          super.parsedTrailer(field);
        }

        private void countField() {
          if (++fields > MAX_HEADER_FIELDS) {
            throw new HttpException.RuntimeException(
                HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE_431,
                "send at most " + MAX_HEADER_FIELDS + " header fields");
          }
        }
      };
    }
  }
}
