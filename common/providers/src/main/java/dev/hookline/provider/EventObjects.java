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

  /**
   * Returns the event's repository. Only payloads in GitHub's format say whether it is archived.
   * The events that archive or delete it have no event time, so another time orders their versions.
   */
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
   * Handles times that are too far after the event's receipt, as from a wrong clock. An optional
   * time becomes null. A required time drops its object, unless the time of receipt {@linkplain
   * #isReplaceable may replace it}. A due date may be in the future.
   */
  private static Optional<ModelObject> withoutFutureTimes(ModelObject object, Instant receivedAt) {
    Map<Column, @Nullable Object> replacements = new HashMap<>();
    ObjectType.visitValues(
        object,
        (column, value) -> {
          if (value instanceof Instant time
              && EventTimeSource.isFuture(time, receivedAt)
              && !column.name().equals("due_at")) {
            // A merged pull request counts as a change only if merged_at is set.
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

  /**
   * Returns whether an object is kept although this column is in the future. Commits and pushes are
   * kept, because the commit graph needs them. GitHub copies a release's created_at from its
   * commit, so the same wrong clock must not drop the release.
   */
  private static boolean isReplaceable(ModelObject object, Column column) {
    return column.nullable()
        || object instanceof Commit
        || object instanceof Push
        || (object instanceof Release && column.name().equals("created_at"));
  }
}
