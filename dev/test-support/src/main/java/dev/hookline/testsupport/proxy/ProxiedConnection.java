package dev.hookline.testsupport.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Optional;

/** A client's connection and the proxy's connection to the server. If either ends, both close. */
final class ProxiedConnection {
  private static final int CHUNK_BYTES = 16 << 10;

  private final Socket client;
  private volatile Socket server;
  private final FaultFilter filter;
  private final FaultyProxy proxy;

  ProxiedConnection(Socket client, Socket server, FaultyProxy proxy) {
    this.client = client;
    this.server = server;
    this.filter = new FaultFilter(proxy);
    this.proxy = proxy;
  }

  void start() {
    startResponses(server);
    daemon("faulty-proxy-requests", this::forwardRequests);
  }

  private void startResponses(Socket from) {
    daemon("faulty-proxy-responses", () -> forwardResponses(from));
  }

  private void forwardRequests() {
    boolean awaitingResponse = false;
    try {
      InputStream in = client.getInputStream();
      byte[] chunk = new byte[CHUNK_BYTES];
      int length;
      while ((length = in.read(chunk)) >= 0) {
        int passed = filter.request(chunk, length);
        if (filter.startsSingleHold()) {
          reconnectAfterHold();
        }
        filter.awaitHold();
        proxy.awaitDelay();
        server.getOutputStream().write(chunk, 0, passed);
        if (passed < length) {
          return;
        }
      }
      if (filter.isHeld()) {
        // The server gets a held request even if the client is gone.
        server.shutdownOutput();
        awaitingResponse = true;
      }
    } catch (IOException e) {
      // one side was closed; the other side is closed below
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      if (!awaitingResponse) {
        cut();
      }
    }
  }

  /**
   * Closes the connection to the server, waits until the {@link RequestHold} ends, and reconnects.
   * Otherwise the server would close the idle connection during a long hold.
   */
  private void reconnectAfterHold() throws IOException, InterruptedException {
    Socket idle = server;
    server = new Socket();
    idle.close();
    filter.awaitHold();
    server.connect(idle.getRemoteSocketAddress(), FaultyProxy.CONNECT_TIMEOUT_MILLIS);
    startResponses(server);
  }

  private void forwardResponses(Socket from) {
    try {
      InputStream in = from.getInputStream();
      OutputStream out = client.getOutputStream();
      byte[] chunk = new byte[CHUNK_BYTES];
      int length;
      while ((length = in.read(chunk)) >= 0) {
        Optional<byte[]> forwarded = filter.response(chunk, length);
        if (forwarded.isEmpty()) {
          return;
        }
        proxy.awaitDelay();
        out.write(forwarded.get());
        out.flush();
      }
    } catch (IOException e) {
      // one side was closed; the other side is closed below
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      if (from.equals(server)) {
        cut();
      }
    }
  }

  void cut() {
    filter.releaseFault();
    FaultyProxy.closeQuietly(client);
    FaultyProxy.closeQuietly(server);
    proxy.remove(this);
  }

  private static void daemon(String name, Runnable work) {
    Thread thread = new Thread(work, name);
    thread.setDaemon(true);
    thread.start();
  }
}
