package dev.hookline.provider;

import dev.hookline.model.Account;
import dev.hookline.model.Commit;
import dev.hookline.model.Limits;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectType.Column;
import dev.hookline.model.ObjectTypes;
import dev.hookline.model.Origin;
import dev.hookline.model.Push;
import dev.hookline.model.Release;
import dev.hookline.model.Repository;
import dev.hookline.provider.NormalizedEvent.Credit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects the objects of an event: its accounts, its repository, and the provider's objects. */
final class EventObjects {

  private EventObjects() {}

  static List<ModelObject> of(Provider provider, ParsedEvent event, Credit credit) {
    List<ModelObject> objects = new ArrayList<>();
    Origin origin = event.latest(event.time().payloadTime(), 0);
    Actor actor = event.subject().actor();
    if (!actor.id().isEmpty()) {
      String kind = actor.kind().name().toLowerCase(Locale.ROOT);
      objects.add(new Account(origin, actor.id(), actor.login(), kind));
    }
    if (!credit.personId().isEmpty() && !credit.personId().equals(actor.id())) {
      objects.add(new Account(origin, credit.personId(), credit.personLogin(), "human"));
    }
    String name = event.subject().repoName();
    if (event.repoId() > 0 && !name.isEmpty()) {
      objects.add(repository(event, origin, provider.defaultBranch(event.fields())));
    }
    for (ModelObject object : provider.objects(event)) {
      withoutFutureTimes(object, event.receipt().receivedAt()).ifPresent(objects::add);
    }
    return objects.subList(0, Math.min(objects.size(), Limits.MAX_OBJECTS));
  }

  /** Only GitHub's format tells the state. The events that change the state have no event time. */
  private static Repository repository(ParsedEvent event, Origin ofEvent, String defaultBranch) {
    String change = event.type().equals("repository") ? event.action() : "";
    Instant receivedAt = event.receipt().receivedAt();
    Origin origin =
        switch (change) {
          case "archived", "unarchived" ->
              event.latest(event.fields().time("repository.updated_at").orElse(receivedAt), 1);
          case "deleted" -> event.latest(receivedAt, 1);
          default -> ofEvent;
        };
    boolean isArchived = change.equals("deleted") || event.fields().isTrue("repository.archived");
    return new Repository(
        origin, event.repoId(), event.subject().repoName(), defaultBranch, isArchived);
  }

  /**
   * Removes the times that cannot have happened yet. An optional time, such as an end, becomes
   * unknown. An object that needs the time is dropped, unless the commit graph needs the object.
   */
  private static Optional<ModelObject> withoutFutureTimes(ModelObject object, Instant receivedAt) {
    Map<Column, @Nullable Object> replacements = new HashMap<>();
    ObjectType.visitValues(
        object,
        (column, value) -> {
          if (value instanceof Instant time
              && EventTimeSource.isFuture(time, receivedAt)
              && !column.name().equals("due_at")) {
            // Without the time of its merge, a merged pull request would be no change.
            boolean isOptional = column.nullable() && !column.name().equals("merged_at");
            replacements.put(column, isOptional ? null : receivedAt);
          }
        });
    if (replacements.isEmpty()) {
      return Optional.of(object);
    }
    return replacements.keySet().stream().allMatch(column -> isReplaceable(object, column))
        ? Optional.of(ObjectTypes.of(object).copy(object, replacements::getOrDefault))
        : Optional.empty();
  }

  /** GitHub gives a release the date of its commit as created_at. */
  private static boolean isReplaceable(ModelObject object, Column column) {
    return column.nullable()
        || object instanceof Commit
        || object instanceof Push
        || (object instanceof Release && column.name().equals("created_at"));
  }
}
