package dev.hookline.facts;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.Fact;
import dev.hookline.facts.row.IncidentFact;
import dev.hookline.facts.row.PullRequestFact;
import dev.hookline.facts.row.ReviewFact;
import dev.hookline.facts.row.ServiceFact;
import dev.hookline.facts.row.SharedChangeFact;
import dev.hookline.model.ModelObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The rows of a whole organisation, by table. */
public record DeliveryFacts(
    List<ChangeFact> changes,
    List<SharedChangeFact> sharedChanges,
    List<PullRequestFact> pullRequests,
    List<DeploymentFact> deployments,
    List<IncidentFact> incidents,
    List<ReviewFact> reviews,
    List<ServiceFact> services) {

  /** Sorts by kind, then by time. */
  static final Comparator<Fact> ORDER =
      Comparator.comparing(DeliveryFacts::kindOf).thenComparing(DeliveryFacts::timeOf);

  /** Applies the delivery rules from scratch. Changes and deployments are in {@link #ORDER}. */
  public static DeliveryFacts compute(
      String org, Catalog catalog, People people, Collection<? extends ModelObject> objects) {
    List<Fact> rows = new ArrayList<>(new ChangingScope(org).update(catalog, people, objects));
    rows.sort(ORDER);
    return new DeliveryFacts(
        only(ChangeFact.class, rows),
        only(SharedChangeFact.class, rows),
        only(PullRequestFact.class, rows),
        only(DeploymentFact.class, rows),
        only(IncidentFact.class, rows),
        only(ReviewFact.class, rows),
        only(ServiceFact.class, rows));
  }

  /**
   * Returns a row's sort group. Changes are ordered as direct commits, pull requests, then commits
   * from a clone. Deployments in a rollout come before other deployments.
   */
  private static int kindOf(Fact row) {
    if (row instanceof ChangeFact change) {
      return change.number() != null ? 1 : change.repository().source().equals("git") ? 2 : 0;
    }
    return row instanceof DeploymentFact deployment && deployment.rollout().rolloutId() == null
        ? 1
        : 0;
  }

  private static Instant timeOf(Fact row) {
    if (row instanceof DeploymentFact deployment) {
      return Objects.requireNonNullElse(deployment.status().succeededAt(), Instant.MAX);
    }
    return row instanceof ChangeFact change ? change.mergedAt() : Instant.MIN;
  }

  private static <T extends Fact> List<T> only(Class<T> table, List<Fact> rows) {
    return rows.stream().filter(table::isInstance).map(table::cast).toList();
  }

  /** Returns the rows of all tables. */
  public List<Fact> all() {
    return Stream.of(
            changes, sharedChanges, pullRequests, deployments, incidents, reviews, services)
        .<Fact>flatMap(List::stream)
        .toList();
  }
}
