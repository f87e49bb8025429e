package dev.hookline.facts;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.change.ChangeRegistry;
import dev.hookline.facts.change.Revert;
import dev.hookline.facts.deployment.RolloutHistory;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.failure.CorrectionLookup;
import dev.hookline.facts.failure.HotfixFinder;
import dev.hookline.facts.failure.IncidentAttributor;
import dev.hookline.facts.failure.OutcomeEvaluator;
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

/** Computes the facts of one repository, and keeps its changes and rollouts between updates. */
final class RepositoryFacts {
  /** The estimated heap size of one link from a change to a service's deployment. */
  private static final long LINK_BYTES = 100;

  private final FactSink sink;
  private final ChangeRegistry changes;
  private final Supplier<List<Revert>> reverts;
  private final HotfixFinder hotfixes;
  private final Duration window;
  private final ServiceLinks links;
  private final DeploymentRows deploymentRows;
  private final List<Runnable> publishers;
  private List<RolloutHistory> rollouts = List.of();
  private long reservedLinks;

  RepositoryFacts(
      String org,
      Catalog catalog,
      OrganisationDirectory names,
      RepositoryObjects objects,
      FactSink sink) {
    History history = History.of(objects, push -> isByBot(push, names.people()), catalog);
    this.sink = sink;
    changes = new ChangeRegistry(history);
    reverts = Revert.allOf(changes);
    hotfixes = new HotfixFinder(changes, catalog.hotfixes());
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

  ChangeRegistry changes() {
    return changes;
  }

  /** Updates and returns the rollout history of each of the repository's services. */
  List<RolloutHistory> updateRollouts(List<Service> services) {
    Map<String, RolloutHistory> previous = new HashMap<>();
    rollouts.forEach(known -> previous.putIfAbsent(known.service().name(), known));
    rollouts = new ArrayList<>();
    for (Service service : services) {
      RolloutHistory earlier = previous.remove(service.name());
      int earlierLinks = earlier == null ? 0 : earlier.links().size();
      RolloutHistory current = RolloutHistory.of(service, earlier);
      // If a history was rebuilt from scratch, its old links stay in memory until the update ends.
      int keptLinks = current.equals(earlier) ? earlierLinks : 0;
      reserveLinks(reservedLinks + current.links().size() - keptLinks);
      rollouts.add(current);
    }
    return rollouts;
  }

  /**
   * Determines which rollouts failed, and publishes the fact rows that may have changed. This ends
   * the repository's incremental update.
   */
  void publish(IncidentAttributor blame, CorrectionLookup corrections, boolean hasManifests) {
    List<ServiceChangeStatus> shipments = new ArrayList<>();
    for (RolloutHistory ofService : rollouts) {
      OutcomeEvaluator outcomes =
          new OutcomeEvaluator(ofService, reverts.get(), hotfixes, blame, corrections, window);
      shipments.add(ServiceChangeStatus.of(ofService, outcomes, reverts.get()));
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
