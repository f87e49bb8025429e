package dev.hookline.provider.gitlab;

import dev.hookline.provider.EventKey;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.PushReader;
import dev.hookline.provider.json.Fields;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Computes the {@linkplain EventKey keys} by which an import recognises GitLab events that are
 * already stored. They use numeric ids, because names and numbers can change.
 */
final class GitLabKeys {
  private GitLabKeys() {}

  static List<EventKey> read(String eventType, Fields fields) {
    NormalizedEvent.Subject subject = GitLabPayloads.extract(eventType, fields).subject();
    String name = eventType + ":" + subject.action();
    Fields attributes = fields.at("object_attributes");
    Stream<EventKey> keys =
        switch (eventType) {
          case "push", "tag_push" ->
              PushReader.importKeys("push::" + subject.repoId(), fields).stream();
          case "merge_request" -> changeKeys(eventType, subject, attributes);
          case "issue", "work_item" -> changeKeys("issue", subject, attributes);
          case "note" -> key("note:create", attributes.id("id"), 0);
          case "deployment" -> key(name, fields.id("deployment_id"), 0);
          case "release" -> key(name, fields.id("id"), 0);
          case "build" -> key(name, fields.id("build_id"), 0);
          // A retried pipeline keeps its id, and may end with the same status again.
          case "pipeline" -> key(name, attributes.id("id"), second(attributes, "finished_at"));
          default -> Stream.empty();
        };
    return keys.distinct().toList();
  }

  /**
   * Returns the import keys of an issue or merge request event: one for its action, and one for an
   * {@code update} at the same time. The second key stops an import from sending the same state
   * again as an update.
   */
  private static Stream<EventKey> changeKeys(
      String type, NormalizedEvent.Subject subject, Fields attributes) {
    String id = attributes.id("id");
    String name = type + ":" + subject.action();
    long updatedAt = second(attributes, "updated_at");
    Stream<EventKey> ownKey =
        switch (subject.action()) {
          case "opened", "merge" -> key(name, id, 0);
          // Only an account's first approval is a review.
          case "approval", "approved" -> key(type + ":approval:" + subject.actor().id(), id, 0);
          default -> key(name, id, updatedAt);
        };
    return Stream.concat(ownKey, key(type + ":update", id, updatedAt));
  }

  private static long second(Fields fields, String path) {
    return fields.time(path).map(Instant::getEpochSecond).orElse(0L);
  }

  private static Stream<EventKey> key(String name, String id, long second) {
    return id.isEmpty() ? Stream.empty() : Stream.of(new EventKey(name + ":" + id, second));
  }
}
