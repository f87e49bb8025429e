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
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects the rows that an event writes to the object tables: its accounts, its repository, and
 * whatever {@link Provider#objects} returns.
 */
final class EventObjects {

  private EventObjects() {}

  static List<ModelObject> of(Provider provider, ParsedEvent event, Credit credit) {
    List<ModelObject> objects = new ArrayList<>();
    Origin origin = event.latest(event.time().payloadTime(), 0);
    Actor actor = event.subject().actor();
    if (!actor.id().isEmpty()) {
      objects.add(account(origin, actor));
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
    // What an object says about an account can be outdated or incomplete, so it counts only until
    // the account has an event of its own.
    Origin provisional = event.provisional(event.time().payloadTime());
    Set<String> ids = new HashSet<>(List.of("", actor.id(), credit.personId()));
    for (Actor named : provider.namedAccounts(event.fields())) {
      if (named.kind() != ActorKind.GHOST && !named.login().isEmpty() && ids.add(named.id())) {
        objects.add(account(provisional, named));
      }
    }
    return objects.subList(0, Math.min(objects.size(), Limits.MAX_OBJECTS));
  }

  private static Account account(Origin origin, Actor actor) {
    String kind = actor.kind().name().toLowerCase(Locale.ROOT);
    return new Account(origin, actor.id(), actor.login(), kind);
  }

  /**
   * Returns the row for the event's repository. An event that archives, unarchives or deletes the
   * repository has no event time, so the row is then versioned by {@code repository.updated_at} or
   * by the time of receipt.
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
   * Returns the object with its future timestamps replaced: by null if they are optional, and
   * otherwise by {@code receivedAt}. A timestamp is in the future if it is more than a day after
   * {@code receivedAt}. Due dates are left alone.
   *
   * @return empty if the object must be dropped, because a future timestamp is not {@linkplain
   *     #isReplaceable replaceable}
   */
  private static Optional<ModelObject> withoutFutureTimes(ModelObject object, Instant receivedAt) {
    Map<Column, @Nullable Object> replacements = new HashMap<>();
    ObjectType.visitValues(
        object,
        (column, value) -> {
          if (value instanceof Instant time
              && EventTimeSource.isFuture(time, receivedAt)
              && !column.name().equals("due_at")) {
            // merged_at must not become null, because a merged pull request counts as a change only
            // if it is set.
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
   * Returns whether a future timestamp in this column may be replaced, instead of dropping the
   * whole object. That is true for nullable columns, for commits and pushes, which the commit graph
   * needs, and for a release's {@code created_at}, which GitHub copies from a commit.
   */
  private static boolean isReplaceable(ModelObject object, Column column) {
    return column.nullable()
        || object instanceof Commit
        || object instanceof Push
        || (object instanceof Release && column.name().equals("created_at"));
  }
}
