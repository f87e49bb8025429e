package dev.hookline.importer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;

/** Computes the keys of one provider's events. */
public interface EventKeys {
  /** The provider's name. */
  String source();

  /** The event types that have keys. */
  Set<String> eventTypes();

  /** The fields of a payload that {@link #of} reads, as a ClickHouse type. */
  String fields();

  /**
   * Returns the event's key, then the keys of the other events that it covers.
   *
   * @throws dev.hookline.importer.api.ApiException if the payload lacks a part of the key
   */
  List<EventKey> of(String eventType, JsonNode payload);
}
