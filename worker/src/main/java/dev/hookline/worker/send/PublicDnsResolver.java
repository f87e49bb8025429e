package dev.hookline.worker.send;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import org.apache.hc.client5.http.DnsResolver;

/**
 * Rejects host names that resolve to a non-public address. The client connects to exactly the
 * addresses that were checked.
 */
final class PublicDnsResolver implements DnsResolver {

  private final DnsResolver dns;

  PublicDnsResolver(DnsResolver dns) {
    this.dns = dns;
  }

  @Override
  public InetAddress[] resolve(String host) throws UnknownHostException {
    InetAddress[] addresses = dns.resolve(host);
    for (InetAddress address : addresses) {
      if (!isPublic(address)) {
        throw new UnknownHostException(
            address.getHostAddress()
                + " is not a public address; allow it with 'network: private'");
      }
    }
    return addresses;
  }

  @Override
  public String resolveCanonicalHostname(String host) {
    return host;
  }

  static boolean isPublic(InetAddress address) {
    int head = ByteBuffer.wrap(address.getAddress()).getInt();
    if (address instanceof Inet4Address) {
      int first = head >>> 24;
      boolean carrierNat = (head & 0xffc00000) == 0x64400000; // 100.64/10
      boolean reserved =
          (head & 0xfffe0000) == 0xc6120000 || head >>> 8 == 0xc00000; // 198.18/15, 192.0.0/24
      return first != 0
          && first < 224
          && !carrierNat
          && !reserved
          && !address.isLoopbackAddress()
          && !address.isLinkLocalAddress()
          && !address.isSiteLocalAddress();
    }
    // 2000::/3, without 6to4 and Teredo, which wrap an IPv4 address
    return head >>> 29 == 1 && head >>> 16 != 0x2002 && head != 0x20010000;
  }
}
