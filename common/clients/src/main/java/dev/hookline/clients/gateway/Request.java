package dev.hookline.clients.gateway;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An HTTP request to a gateway.
 *
 * @param path the request path
 * @param headers name to value
 * @param body the bytes; not to be changed
 * @param times how often the bytes are repeated in the body, so that a body over the limit needs no
 *     memory
 */
public record Request(String path, Map<String, String> headers, byte[] body, int times) {

  /** Returns a copy with this header set. */
  public Request with(String header, String value) {
    Map<String, String> changed = new LinkedHashMap<>(headers);
    changed.put(header, value);
    return new Request(path, changed, body, times);
  }

  /** Returns a copy without this header. */
  public Request without(String header) {
    Map<String, String> changed = new LinkedHashMap<>(headers);
    changed.remove(header);
    return new Request(path, changed, body, times);
  }

  public Request to(String otherPath) {
    return new Request(otherPath, headers, body, times);
  }

  /** Omits the signature and the body. */
  @Override
  public String toString() {
    return "POST " + path + ", " + (long) times * body.length + " bytes";
  }
}
