package dev.hookline.facts;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.change.Changes;
import dev.hookline.facts.change.Revert;
import dev.hookline.facts.deployment.Rollouts;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.failure.Blame;
import dev.hookline.facts.failure.Corrections;
import dev.hookline.facts.failure.Hotfixes;
import dev.hookline.facts.failure.Outcomes;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.RepositoryObjects;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.FactSink;
import dev.hookline.model.Push;
import dev.hookline.model.Review;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Keeps the changes, the rollouts and the rows of one repository from update to update. */
final class RepositoryFacts {
  /** The heap of the link between a change and one service's deployment. */
  private static final long LINK_BYTES = 100;

  private final FactSink sink;
  private final Changes changes;
  private final Supplier<List<Revert>> reverts;
  private final Hotfixes hotfixes;
  private final Duration window;
  private final ServiceLinks links;
  private final DeploymentRows deploymentRows;
  private final List<Runnable> publishers;
  private List<Rollouts> rollouts = List.of();
  private long reservedLinks;

  RepositoryFacts(
      String org, Catalog catalog, Names names, RepositoryObjects objects, FactSink sink) {
    History history = History.of(objects, push -> isByBot(push, names.people()), catalog);
    this.sink = sink;
    changes = new Changes(history);
    reverts = Revert.allOf(changes);
    hotfixes = new Hotfixes(changes, catalog.hotfixes());
    window = catalog.incidents().window();
    links = new ServiceLinks(changes);
    ReviewRows reviewRows = new ReviewRows(org, names, changes, links);
    ChangeRows changeRows = new ChangeRows(org, names, changes, links, reviewRows);
    deploymentRows = new DeploymentRows(org, names, objects, sink);
    publishers =
        List.of(
            history.requests().unmerged().publish(changeRows::ofUnmerged, sink::add),
            changes.all().publish(changeRows::of, sink::add),
            objects.relation(Review.class).publish(reviewRows::of, sink::add));
  }

  Changes changes() {
    return changes;
  }

  /** Returns the rollouts of each of the repository's services. */
  List<Rollouts> updateRollouts(List<Service> services) {
    Map<String, Rollouts> previous = new HashMap<>();
    rollouts.forEach(known -> previous.putIfAbsent(known.service().name(), known));
    rollouts = new ArrayList<>();
    for (Service service : services) {
      Rollouts earlier = previous.remove(service.name());
      int earlierLinks = earlier == null ? 0 : earlier.links().size();
      Rollouts current = Rollouts.of(service, earlier);
      // Rollouts that start again leave their earlier links in memory until the update ends.
      int keptLinks = current.equals(earlier) ? earlierLinks : 0;
      reserveLinks(reservedLinks + current.links().size() - keptLinks);
      rollouts.add(current);
    }
    return rollouts;
  }

  /** Judges the rollouts, publishes the rows that may have changed, and ends the update. */
  void publish(Blame blame, Corrections corrections, boolean hasManifests) {
    List<Shipments> shipments = new ArrayList<>();
    for (Rollouts ofService : rollouts) {
      Outcomes outcomes =
          new Outcomes(ofService, reverts.get(), hotfixes, blame, corrections, window);
      shipments.add(Shipments.of(ofService, outcomes, reverts.get()));
      deploymentRows.add(ofService, outcomes, corrections);
    }
    deploymentRows.publish();
    links.update(shipments, reverts.get(), hasManifests);
    reserveLinks(rollouts.stream().mapToLong(ofService -> ofService.links().size()).sum());
    publishers.forEach(Runnable::run);
    changes.history().flow().finish();
  }

  private void reserveLinks(long total) {
    sink.reserve(LINK_BYTES * (total - reservedLinks));
    reservedLinks = total;
  }

  private static boolean isByBot(Push push, People people) {
    return push.pusherIsBot()
        || people.byId(push.origin().source(), push.pusherId()).kind().equals("bot");
  }
}
