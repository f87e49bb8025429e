package dev.hookline.standalone.servers.kafka;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/**
 * Checks whether a starting broker is ready. An open port is not enough, because a broker that is
 * still fenced listens but refuses to create topics. The check is one Metadata request (api key 3,
 * version 0), encoded by hand so that this module needs no Kafka client.
 *
 * @see <a href="https://kafka.apache.org/protocol">the protocol</a>
 */
final class BrokerProbe {
  private static final short METADATA = 3;
  private static final short SASL_HANDSHAKE = 17;
  private static final short SASL_AUTHENTICATE = 36;
  private static final int HEADER_BYTES = 10;
  private static final int CONNECT_TIMEOUT_MILLIS = 500;
  private static final int READ_TIMEOUT_MILLIS = 2_000;
  private static final int MAX_RESPONSE_BYTES = 1 << 20;

  private BrokerProbe() {}

  /**
   * Returns whether the broker's metadata lists at least one unfenced broker. An empty password
   * skips the SASL login.
   */
  static boolean isUnfenced(String host, int port, String password) {
    try (Socket socket = new Socket()) {
      socket.setSoTimeout(READ_TIMEOUT_MILLIS);
      socket.connect(new InetSocketAddress(host, port), CONNECT_TIMEOUT_MILLIS);
      if (!password.isEmpty()) {
        // After a failed login the broker closes the connection.
        exchange(socket, SASL_HANDSHAKE, 1, string("PLAIN"));
        byte[] login = ("\0" + BrokerLogin.USER + "\0" + password).getBytes(US_ASCII);
        exchange(socket, SASL_AUTHENTICATE, 0, array(login.length, login));
      }
      // Asks for one topic that does not exist, because the list of all topics would be long.
      int brokers = exchange(socket, METADATA, 0, array(1, string("__probe"))).getInt();
      return brokers > 0;
    } catch (IOException e) {
      return false;
    }
  }

  /** Sends a request, and returns the body of the response. */
  private static ByteBuffer exchange(Socket socket, short apiKey, int version, byte[] body)
      throws IOException {
    ByteBuffer request =
        ByteBuffer.allocate(Integer.BYTES + HEADER_BYTES + body.length)
            .putInt(HEADER_BYTES + body.length)
            .putShort(apiKey)
            .putShort((short) version)
            .putInt(1) // correlation id
            .putShort((short) -1) // no client id
            .put(body);
    socket.getOutputStream().write(request.array());
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int size = in.readInt();
    if (size < 8 || size > MAX_RESPONSE_BYTES) {
      throw new IOException("a response of " + size + " bytes is not Kafka's");
    }
    byte[] response = new byte[size];
    in.readFully(response);
    return ByteBuffer.wrap(response).position(Integer.BYTES); // after the correlation id
  }

  private static byte[] string(String text) {
    return ByteBuffer.allocate(Short.BYTES + text.length())
        .putShort((short) text.length())
        .put(text.getBytes(US_ASCII))
        .array();
  }

  private static byte[] array(int count, byte[] elements) {
    return ByteBuffer.allocate(Integer.BYTES + elements.length).putInt(count).put(elements).array();
  }
}
