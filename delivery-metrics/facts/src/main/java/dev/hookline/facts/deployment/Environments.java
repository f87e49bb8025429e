package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.facts.catalog.Patterns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which environments are production: first the catalog, then the provider's mark, then the
 * defaults. An environment that a service names is production, whatever the list says.
 *
 * <p>It caches its decisions, and is not thread-safe.
 */
public final class Environments {
  private final Patterns production;
  private final List<Catalog.Service> services;
  private final Map<String, Patterns.Decision> decisions = new HashMap<>();

  /** Takes the services of one repository, because their environments count only there. */
  Environments(Patterns production, List<Catalog.Service> services) {
    this.production = production;
    this.services = services;
  }

  /** Decides for a whole organisation, with the environments of all its services. */
  public static Environments of(Catalog catalog) {
    return new Environments(catalog.production(), catalog.services());
  }

  /** Decides about an environment that the provider has not marked. */
  public ProductionStatus decide(String name) {
    return decide(name, /* isMarkedProduction= */ false, /* isMarkedNonProduction= */ false);
  }

  /** Decides about an environment. If it has both marks, it is not production. */
  public ProductionStatus decide(
      String name, boolean isMarkedProduction, boolean isMarkedNonProduction) {
    Patterns.Decision byName = decisions.computeIfAbsent(name, this::decideByName);
    if (byName.decidedBy() != DecidedBy.CATALOG && (isMarkedProduction || isMarkedNonProduction)) {
      return ProductionStatus.of(!isMarkedNonProduction, DecidedBy.PROVIDER);
    }
    return ProductionStatus.of(byName.matches(), byName.decidedBy());
  }

  /** A rule that names no environment deploys to production. */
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
