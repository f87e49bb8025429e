package dev.hookline.clients.gateway;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * An HTTP request to a gateway.
 *
 * @param body must not be modified
 * @param times how many copies of {@code body} are sent in a row, normally 1. More copies make an
 *     oversized request without holding it in memory.
 */
public record Request(String path, Map<String, String> headers, byte[] body, int times) {

  public Request with(String header, String value) {
    Map<String, String> changed = new LinkedHashMap<>(headers);
    changed.put(header, value);
    return new Request(path, changed, body, times);
  }

  public Request without(String header) {
    Map<String, String> changed = new LinkedHashMap<>(headers);
    changed.remove(header);
    return new Request(path, changed, body, times);
  }

  public Request to(String otherPath) {
    return new Request(otherPath, headers, body, times);
  }

  /** Describes the request without its signature and body. */
  @Override
  public String toString() {
    return "POST " + path + ", " + (long) times * body.length + " bytes";
  }
}
