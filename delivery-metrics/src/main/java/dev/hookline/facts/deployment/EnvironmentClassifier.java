package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.facts.catalog.Patterns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether an environment is production. The catalog takes precedence, then the provider's
 * flag, then the default patterns. A name that the catalog gives as a service's {@code environment}
 * is always production.
 *
 * <p>Decisions are cached, so the class is not thread-safe.
 */
public final class EnvironmentClassifier {
  private final Patterns production;
  private final List<Catalog.Service> services;
  private final Map<String, Patterns.Decision> decisions = new HashMap<>();

  /**
   * Creates a classifier for one repository. Pass only that repository's services, because a
   * service's {@code environment} does not apply to other repositories.
   */
  EnvironmentClassifier(Patterns production, List<Catalog.Service> services) {
    this.production = production;
    this.services = services;
  }

  /** Creates a classifier for a whole organisation, using the environments of all its services. */
  public static EnvironmentClassifier of(Catalog catalog) {
    return new EnvironmentClassifier(catalog.production(), catalog.services());
  }

  /** Classifies an environment by its name alone. */
  public ProductionStatus decide(String name) {
    return decide(name, /* isMarkedProduction= */ false, /* isMarkedNonProduction= */ false);
  }

  /**
   * Classifies an environment by its name and the provider's flags. The flags apply only if the
   * catalog does not classify the name. If both are set, the environment is not production.
   */
  public ProductionStatus decide(
      String name, boolean isMarkedProduction, boolean isMarkedNonProduction) {
    Patterns.Decision byName = decisions.computeIfAbsent(name, this::decideByName);
    if (byName.decidedBy() != DecidedBy.CATALOG && (isMarkedProduction || isMarkedNonProduction)) {
      return ProductionStatus.of(!isMarkedNonProduction, DecidedBy.PROVIDER);
    }
    return ProductionStatus.of(byName.matches(), byName.decidedBy());
  }

  /**
   * Classifies the environment of a catalog rule. A rule without an environment means production.
   */
  ProductionStatus decide(Catalog.Rule rule) {
    return rule.environment().isEmpty()
        ? ProductionStatus.of(true, DecidedBy.CATALOG)
        : decide(rule.environment());
  }

  private Patterns.Decision decideByName(String name) {
    boolean isNamedByService =
        !name.isEmpty()
            && services.stream().map(Catalog.Service::environment).anyMatch(name::equalsIgnoreCase);
    return isNamedByService
        ? new Patterns.Decision(true, DecidedBy.CATALOG)
        : production.decide(List.of(name));
  }
}
