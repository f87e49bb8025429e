package dev.hookline.facts.deployment;

import static dev.hookline.facts.catalog.CatalogDefaults.PRODUCT_WORDS;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.model.ServiceAlert;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Determines an alert's environment from its labels, and whether that is production. Decisions are
 * cached, so the class is not thread-safe.
 */
public final class AlertEnvironments {
  /**
   * The {@code namespace} label of an alert. It is weak evidence of the environment, because a
   * namespace is more often named after a product.
   */
  public static final String NAMESPACE = "namespace";

  /**
   * An alert's environment, and the label that named it. {@code counts} is true if the environment
   * is production or unclassified, so that the alert can be an incident.
   */
  public record Environment(String label, String name, boolean counts, DecidedBy decidedBy) {}

  private final Catalog catalog;
  private final Map<List<String>, Environment> decisions = new HashMap<>();

  public AlertEnvironments(Catalog catalog) {
    this.catalog = catalog;
  }

  /**
   * Returns an alert's environment. The catalog's environment labels are tried in order, and the
   * first whose value is known to be production or non-production wins. If no value is known, the
   * first non-empty one is used. If the alert has none of the labels, the environment's name is
   * empty.
   */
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
    ProductionStatus status = new EnvironmentClassifier(words, services).decide(name);
    boolean counts = status.isProduction() || status.decidedBy() == DecidedBy.NOBODY;
    return new Environment(label, name, counts, status.decidedBy());
  }

  /**
   * Returns the patterns that decide whether the value of an alert label means production. For the
   * {@code cluster} and {@code namespace} labels, a catch-all such as {@code !*} is dropped,
   * because it would exclude every regional cluster and every namespace. For {@code namespace},
   * default patterns that match common product names are dropped too.
   */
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
