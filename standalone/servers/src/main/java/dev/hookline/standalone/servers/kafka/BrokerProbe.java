package dev.hookline.standalone.servers.kafka;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/**
 * Checks whether a broker is unfenced, with one Metadata request (api key 3, version 0). A fenced
 * broker listens on its port, but refuses to create topics. Written by hand, so that this module
 * needs no Kafka client.
 *
 * @see <a href="https://kafka.apache.org/protocol">the protocol</a>
 */
final class BrokerProbe {
  private static final short METADATA = 3;
  private static final int CONNECT_TIMEOUT_MILLIS = 500;
  private static final int READ_TIMEOUT_MILLIS = 2_000;
  private static final int MAX_RESPONSE_BYTES = 1 << 20;

  private BrokerProbe() {}

  /** Whether the broker on 127.0.0.1 knows an unfenced broker. */
  static boolean isUnfenced(int port) {
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(READ_TIMEOUT_MILLIS);
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_TIMEOUT_MILLIS);
      socket.getOutputStream().write(request());

      DataInputStream in = new DataInputStream(socket.getInputStream());
      int size = in.readInt();
      if (size < 8 || size > MAX_RESPONSE_BYTES) {
        return false;
      }
      in.readInt(); // correlation id
      return in.readInt() > 0; // number of brokers
    } catch (IOException e) {
      return false;
    }
  }

  /** Asks for one topic that does not exist, because the list of all topics would be long. */
  private static byte[] request() {
    byte[] topic = "__probe".getBytes(US_ASCII);
    ByteBuffer request = ByteBuffer.allocate(20 + topic.length);
    return request
        .putInt(request.capacity() - Integer.BYTES) // size
        .putShort(METADATA)
        .putShort((short) 0) // version
        .putInt(1) // correlation id
        .putShort((short) -1) // no client id
        .putInt(1) // number of topics
        .putShort((short) topic.length)
        .put(topic)
        .array();
  }
}
