package dev.hookline.provider;

import java.util.List;

/**
 * Says where the payload of an event type names its entity, which is the pull request, issue or
 * other thing that the event is about.
 *
 * @param kind the prefix of the entity id, before the colon
 * @param paths the fields that may hold the id, in order of preference
 */
public record EntityRule(String eventType, String kind, List<String> paths) {
  public static EntityRule entity(String eventType, String kind, String... paths) {
    return new EntityRule(eventType, kind, List.of(paths));
  }
}
