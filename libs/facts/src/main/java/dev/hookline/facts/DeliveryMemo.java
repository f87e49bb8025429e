package dev.hookline.facts;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.change.Changes;
import dev.hookline.facts.change.Revert;
import dev.hookline.facts.deployment.Rollouts;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.failure.Hotfixes;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.RepositoryObjects;
import dev.hookline.facts.people.People;
import dev.hookline.model.Push;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Keeps the changes and rollouts of a scope's repositories from one computation of {@link
 * DeliveryFacts} to the next. A memo never changes the rows: it compares all inputs of a value
 * before it reuses the value. That is fast if unchanged objects keep their identity and order. It
 * is not thread-safe.
 */
public final class DeliveryMemo {

  private record Pusher(String source, String id) {
    static Pusher of(Push push) {
      return new Pusher(push.origin().source(), push.pusherId());
    }
  }

  /** What was derived from one repository, and the inputs besides the repository's objects. */
  private record Entry(
      Catalog catalog,
      Set<Pusher> bots,
      Changes changes,
      List<Revert> reverts,
      Hotfixes hotfixes,
      List<Rollouts> rollouts) {

    RepositoryObjects objects() {
      return changes.history().repository();
    }
  }

  private final Map<String, Entry> entries = new HashMap<>();

  /** Brings the memo up to date, and returns the changes by the sorted keys of the repositories. */
  Map<String, Changes> update(
      Map<String, RepositoryObjects> repositories, Catalog catalog, People people) {
    entries.keySet().retainAll(repositories.keySet());
    Map<String, Changes> changesByRepository = new TreeMap<>();
    repositories.forEach(
        (key, objects) -> {
          Set<Pusher> bots = botsAmongPushers(objects, people);
          if (isCurrent(key, objects, catalog, bots)) {
            entries.get(key).objects().replaceWith(objects);
          } else {
            // The heap never holds two histories of one repository.
            entries.remove(key);
            entries.put(key, derive(objects, catalog, bots));
          }
          changesByRepository.put(key, entries.get(key).changes());
        });
    return changesByRepository;
  }

  /** Returns the reverts of a repository of the last update, oldest first. */
  List<Revert> revertsOf(String key) {
    return entries.get(key).reverts();
  }

  /** Returns the hotfixes of a repository of the last update. */
  Hotfixes hotfixesOf(String key) {
    return entries.get(key).hotfixes();
  }

  /** Returns the rollouts of each service of a repository of the last update. */
  List<Rollouts> rolloutsOf(String key, List<Service> services) {
    List<Rollouts> current = entries.get(key).rollouts();
    Queue<Rollouts> previous = new ArrayDeque<>(current);
    current.clear();
    for (Service service : services) {
      if (!previous.isEmpty() && previous.element().reuseFor(service)) {
        current.add(previous.remove());
      } else {
        previous.poll();
        current.add(new Rollouts(service));
      }
    }
    return current;
  }

  private boolean isCurrent(
      String key, RepositoryObjects objects, Catalog catalog, Set<Pusher> bots) {
    Entry entry = entries.get(key);
    return entry != null
        && entry.bots().equals(bots)
        && entry.catalog().equals(catalog)
        && entry.objects().hasSameHistoryAs(objects);
  }

  private static Entry derive(RepositoryObjects objects, Catalog catalog, Set<Pusher> bots) {
    History history =
        History.of(objects, push -> push.pusherIsBot() || bots.contains(Pusher.of(push)), catalog);
    Changes changes = new Changes(history);
    return new Entry(
        catalog,
        bots,
        changes,
        Revert.allOf(changes),
        new Hotfixes(changes, catalog.hotfixes()),
        new ArrayList<>());
  }

  private static Set<Pusher> botsAmongPushers(RepositoryObjects objects, People people) {
    return objects
        .all(Push.class)
        .map(Pusher::of)
        .distinct()
        .filter(pusher -> people.byId(pusher.source(), pusher.id()).kind().equals("bot"))
        .collect(Collectors.toSet());
  }
}
