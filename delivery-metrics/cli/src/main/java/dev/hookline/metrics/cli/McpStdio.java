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

/** The SDK's transport on stdin and stdout, with a way to wait for its end. */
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

  private record WatchedTransport(McpServerTransport delegate, CountDownLatch closed)
      implements McpServerTransport {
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
