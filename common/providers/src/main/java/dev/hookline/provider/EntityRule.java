package dev.hookline.provider;

import java.util.List;

/**
 * Maps an event type to the entity that it concerns.
 *
 * @param kind the prefix of the entity id, before the colon
 * @param paths the fields that may hold the id, in order of preference
 */
public record EntityRule(String eventType, String kind, List<String> paths) {
  public static EntityRule entity(String eventType, String kind, String... paths) {
    return new EntityRule(eventType, kind, List.of(paths));
  }
}
