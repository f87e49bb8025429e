package dev.hookline.facts;

import dev.hookline.facts.change.Change;
import dev.hookline.facts.deployment.DeploymentLink;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.row.FirstDeployment;
import dev.hookline.model.Commit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells which services a change of one repository belongs to, and when they deployed it. */
final class ServiceLinks {

  /**
   * How a change reached production.
   *
   * @param whyNot why the lead time leaves the change out; null if it counts the change
   */
  record Shipment(FirstDeployment deployment, @Nullable String whyNot) {}

  private final boolean hasManifests;
  private final List<Service> services = new ArrayList<>();
  private final Map<Change, DeploymentLink> firstLinks = new HashMap<>();
  private final Map<String, List<Map<Change, DeploymentLink>>> linksByService = new HashMap<>();

  ServiceLinks(boolean hasManifests) {
    this.hasManifests = hasManifests;
  }

  void addService(Service service, Map<Change, DeploymentLink> links) {
    services.add(service);
    linksByService.computeIfAbsent(service.name(), name -> new ArrayList<>()).add(links);
    links.forEach((change, link) -> firstLinks.merge(change, link, ServiceLinks::earlier));
  }

  private static DeploymentLink earlier(DeploymentLink known, DeploymentLink added) {
    return added.at().isBefore(known.at()) ? added : known;
  }

  /** Returns the first deployment by any service. It ends the organisation's lead time. */
  Shipment first(Change change, boolean isByBot) {
    return shipment(change, isByBot, firstLinks.get(change), null);
  }

  /** Returns the first deployment by one of the change's services. */
  Shipment by(String service, Change change, boolean isByBot) {
    // Groups of services that nothing tells apart all have the name of the repository.
    DeploymentLink link =
        linksByService.getOrDefault(service, List.of()).stream()
            .flatMap(links -> Stream.ofNullable(links.get(change)))
            .reduce(ServiceLinks::earlier)
            .orElse(null);
    return shipment(change, isByBot, link, service);
  }

  private Shipment shipment(
      Change change, boolean isByBot, @Nullable DeploymentLink link, @Nullable String service) {
    FirstDeployment deployment =
        link == null
            ? new FirstDeployment(service, null, null, null)
            : new FirstDeployment(
                link.service(), link.at(), link.deployment().id(), link.linkMethod());
    return new Shipment(deployment, whyNot(change, isByBot, link));
  }

  /** Returns the sorted names of the services that a change belongs to. */
  List<String> servicesOf(Change change) {
    return servicesWhere(service -> service.covers(change));
  }

  /** Returns the sorted names of the services that unmerged commits would belong to. */
  List<String> servicesOf(List<Commit> commits) {
    List<String> paths =
        commits.stream().flatMap(commit -> commit.paths().stream()).distinct().toList();
    return servicesWhere(service -> service.coversPaths(paths));
  }

  private List<String> servicesWhere(Predicate<Service> covers) {
    SortedSet<String> names = new TreeSet<>();
    for (Service service : services) {
      if (covers.test(service)) {
        names.add(service.name());
      }
    }
    return List.copyOf(names);
  }

  private @Nullable String whyNot(Change change, boolean isByBot, @Nullable DeploymentLink link) {
    if (change.whyNot() != null) {
      return change.whyNot();
    }
    if (isByBot) {
      return "bot";
    }
    if (link != null) {
      return link.isOld() ? "before the first deployment" : null;
    }
    if (services.stream().anyMatch(service -> service.covers(change))) {
      return "not deployed yet";
    }
    return hasManifests ? "change of manifests" : "in no service's paths";
  }
}
