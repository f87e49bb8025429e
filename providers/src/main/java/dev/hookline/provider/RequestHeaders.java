package dev.hookline.provider;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The headers of one request. */
@FunctionalInterface
public interface RequestHeaders {
  /**
   * The pseudo-header name under which {@link #first} returns the URL's {@code token} query
   * parameter. It is not a valid header name, so no real header collides with it.
   */
  String QUERY_TOKEN = "?token";

  /** Returns the first value of a header. The name is case-insensitive. */
  Optional<String> first(String name);

  /** Returns the delivery's id from the header of any provider that is written in Java. */
  default Optional<String> deliveryId() {
    return Stream.of(
            "X-Gitea-Delivery",
            "X-GitHub-Delivery",
            "X-Atlassian-Webhook-Identifier",
            "webhook-id",
            "Idempotency-Key",
            "X-Webhook-Id",
            "X-Request-Id")
        .flatMap(name -> first(name).stream())
        .findFirst();
  }

  /** Like {@link #deliveryId}, for the event type. */
  default Optional<String> eventType() {
    return first("X-Gitea-Event").or(() -> first("X-GitHub-Event"));
  }

  /** Returns the names of all headers, for formats whose header names are not known in advance. */
  default List<String> names() {
    return List.of();
  }
}
