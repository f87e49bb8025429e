package dev.hookline.facts.deployment;

import static dev.hookline.facts.catalog.CatalogDefaults.PRODUCT_WORDS;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.model.ServiceAlert;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the environments of alerts. It caches its decisions, and is not thread-safe. */
public final class AlertEnvironments {
  /** The label whose value is more often a product than an environment. */
  public static final String NAMESPACE = "namespace";

  /** The value of a label, and whether its alerts count. An unknown environment counts. */
  public record Environment(String label, String name, boolean counts, DecidedBy decidedBy) {}

  private final Catalog catalog;
  private final Map<List<String>, Environment> decisions = new HashMap<>();

  /** Decides with the words of a catalog. */
  public AlertEnvironments(Catalog catalog) {
    this.catalog = catalog;
  }

  /** Returns the first label with a known value, or else the first label, or else an empty name. */
  public Environment of(ServiceAlert alert) {
    String service = catalog.incidents().serviceOf(alert);
    Environment unknown = new Environment("", "", true, DecidedBy.NOBODY);
    for (String label : catalog.incidents().environmentLabels()) {
      String name = alert.label(label);
      Environment found =
          decisions.computeIfAbsent(
              List.of(service, label, name), key -> decide(service, label, name));
      if (!name.isEmpty() && found.decidedBy() != DecidedBy.NOBODY) {
        return found;
      }
      unknown = unknown.name().isEmpty() ? found : unknown;
    }
    return unknown;
  }

  private Environment decide(String serviceName, String label, String name) {
    List<Catalog.Service> services =
        catalog.services().stream().filter(service -> service.isCalled(serviceName)).toList();
    Patterns words = wordsFor(label);
    ProductionStatus status = new Environments(words, services).decide(name);
    boolean counts = status.isProduction() || status.decidedBy() == DecidedBy.NOBODY;
    return new Environment(label, name, counts, status.decidedBy());
  }

  /** A catalog's {@code !*} would exclude the cluster of each region and each namespace. */
  private Patterns wordsFor(String label) {
    if (!label.equals(NAMESPACE) && !label.equals("cluster")) {
      return catalog.production();
    }
    return new Patterns(
        catalog.production().listed().stream().filter(glob -> !glob.matches("")).toList(),
        catalog.production().defaults().stream()
            .filter(
                glob -> !label.equals(NAMESPACE) || PRODUCT_WORDS.stream().noneMatch(glob::matches))
            .toList());
  }
}
