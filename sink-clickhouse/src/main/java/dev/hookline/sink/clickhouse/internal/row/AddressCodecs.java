package dev.hookline.sink.clickhouse.internal.row;

import com.clickhouse.client.api.data_formats.RowBinaryFormatSerializer;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.Arrays;

/** Codecs of IPv4 and IPv6. */
final class AddressCodecs {
  private AddressCodecs() {}

  /** Writes a little-endian number of four bytes. */
  static final class Ipv4Codec implements ValueCodec {
    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      if (!(value instanceof Inet4Address address)) {
        throw InvalidValueException.wrongType("IPv4 addresses (Inet4Address)", value);
      }
      out.writeIPV4Address(address);
    }
  }

  /** Writes sixteen bytes; an IPv4 address as ::ffff:a.b.c.d. */
  static final class Ipv6Codec implements ValueCodec {
    /** A mapped IPv4 address has ten zeros, then two bytes 0xFF. */
    private static final int MAPPED_MARKER_OFFSET = 10;

    @Override
    public void write(RowBinaryFormatSerializer out, Object value) throws IOException {
      if (!(value instanceof InetAddress address)) {
        throw InvalidValueException.wrongType("IP addresses (InetAddress)", value);
      }
      byte[] bytes = address.getAddress();
      if (bytes.length == 16) {
        out.writeIPV6Address((Inet6Address) address);
        return;
      }
      byte[] mapped = new byte[16];
      Arrays.fill(mapped, MAPPED_MARKER_OFFSET, MAPPED_MARKER_OFFSET + 2, (byte) 0xFF);
      System.arraycopy(bytes, 0, mapped, MAPPED_MARKER_OFFSET + 2, bytes.length);
      out.writeIPV6Address(Inet6Address.getByAddress(null, mapped, -1));
    }
  }
}
