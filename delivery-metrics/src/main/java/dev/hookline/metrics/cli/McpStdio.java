package dev.hookline.metrics.cli;

import io.modelcontextprotocol.json.McpJsonMapper;
import io.modelcontextprotocol.json.TypeRef;
import io.modelcontextprotocol.server.transport.StdioServerTransportProvider;
import io.modelcontextprotocol.spec.McpSchema.JSONRPCMessage;
import io.modelcontextprotocol.spec.McpServerSession;
import io.modelcontextprotocol.spec.McpServerTransport;
import java.io.OutputStream;
import java.util.concurrent.CountDownLatch;
import reactor.core.publisher.Mono;

/** The MCP SDK's transport on stdin and stdout, extended by a way to wait until it is closed. */
final class McpStdio extends StdioServerTransportProvider {
  private final CountDownLatch closed = new CountDownLatch(1);

  McpStdio(McpJsonMapper mapper, OutputStream out) {
    super(mapper, System.in, out);
  }

  /** Waits until the SDK stops reading: at the end of stdin, or at a line that is not JSON-RPC. */
  void awaitClosed() throws InterruptedException {
    closed.await();
  }

  @Override
  public void setSessionFactory(McpServerSession.Factory factory) {
    super.setSessionFactory(transport -> factory.create(new WatchedTransport(transport, closed)));
  }

  private static final class WatchedTransport implements McpServerTransport {
    private final McpServerTransport delegate;
    private final CountDownLatch closed;

    WatchedTransport(McpServerTransport delegate, CountDownLatch closed) {
      this.delegate = delegate;
      this.closed = closed;
    }

    @Override
    public Mono<Void> sendMessage(JSONRPCMessage message) {
      return delegate.sendMessage(message);
    }

    @Override
    public <T> T unmarshalFrom(Object data, TypeRef<T> type) {
      return delegate.unmarshalFrom(data, type);
    }

    @Override
    public Mono<Void> closeGracefully() {
      return delegate.closeGracefully().doOnTerminate(closed::countDown);
    }
  }
}
