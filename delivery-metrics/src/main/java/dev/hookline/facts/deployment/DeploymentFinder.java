package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.graph.History;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.FluxReportIds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the deployments of a repository by applying the catalog's {@code deployments} rules. It
 * delegates each kind of rule to a class such as {@link WorkflowDeployments}.
 */
final class DeploymentFinder {
  private record Key(String method, String id, String environment) {}

  /** The revision of a HelmRelease, which Flux reports only if it was installed or upgraded. */
  private static final Pattern CHART_VERSION = Pattern.compile("v?\\d+\\.[^:/]*");

  private final Catalog catalog;
  private final List<Catalog.Rule> rules;
  private final List<Catalog.Service> services;
  private final History history;
  private final EnvironmentClassifier environments;

  /**
   * Creates a finder for one repository.
   *
   * @param services the catalog's services whose code or manifests are in the repository
   */
  DeploymentFinder(
      Catalog catalog, List<Catalog.Rule> rules, List<Catalog.Service> services, History history) {
    this.catalog = catalog;
    this.rules = rules;
    this.services = services;
    this.history = history;
    this.environments = new EnvironmentClassifier(catalog.production(), services);
  }

  /**
   * Returns the deployments that the catalog's rules and the tags of an imported clone yield,
   * sorted by {@link Deployment#ORDER}.
   *
   * @param reports the repository's deployments from Hookline's reporting API or Flux. They are not
   *     returned, and only decide whether the clone's tags count as deployments.
   */
  List<Deployment> find(List<DeploymentReport> reports) {
    RollbackWorkflows rollbacks = new RollbackWorkflows(catalog.rollbackWorkflows(), history);
    List<Deployment> deployments = new ArrayList<>();
    for (Catalog.Rule rule : rules) {
      for (Deployment deployment : apply(rule).toList()) {
        deployments.add(deployment);
        rollbacks.add(rule, deployment);
      }
    }
    if (rules.stream().map(Catalog.Rule::by).distinct().count() < rules.size()) {
      // Two rules of one kind may find the same deployment. The earlier success counts.
      Set<Key> seen = new HashSet<>();
      deployments.sort(Comparator.comparing(Deployment::liveAt));
      deployments.removeIf(
          found -> !seen.add(new Key(found.method(), found.id(), found.environment())));
    }
    if (countsTagsOfClone(reports)) {
      deployments.addAll(CloneDeployments.find(history, services, deployments));
    }
    deployments.sort(Deployment.ORDER);
    rollbacks.restoreCommits(deployments);
    return deployments;
  }

  /**
   * Converts a report from Hookline's reporting API or from Flux into a deployment.
   *
   * <p>Flux reports each revision for every Kustomization that reads it. So it is a guess that the
   * service changed, unless the commit is in the service's repository and no other service has it.
   *
   * @param isShared whether the commit was reported for several services
   */
  Deployment fromReport(
      DeploymentReport report, String commit, boolean isRepositoryGuessed, boolean isShared) {
    String sha = history.graph().expand(commit);
    boolean isChangeGuessed =
        FluxReportIds.isFromFlux(report)
            && !CHART_VERSION.matcher(report.deployedVersion()).matches()
            && (isShared || isRepositoryGuessed || !history.graph().isKnown(sha));
    return new Deployment(
        report.origin().source(),
        FluxReportIds.isFromFlux(report) ? "flux" : "api",
        report.id(),
        report.environment(),
        environments.decide(report.environment()),
        new Deployment.Code(
            sha, "", "", List.of(), /* isGuess= */ false, isRepositoryGuessed, isChangeGuessed),
        report.at(),
        report.status().equals("success")
            ? Deployment.Progress.success(report.at())
            : new Deployment.Progress(report.status(), List.of(), List.of(report.at())),
        report.url(),
        "deployment:" + report.id());
  }

  private Stream<Deployment> apply(Catalog.Rule rule) {
    ProductionStatus production = environments.decide(rule);
    return switch (rule.by()) {
      case DEPLOYMENT_STATUS ->
          history
              .flow()
              .declareOnce(
                  List.of(rule, services),
                  () ->
                      StatusDeployments.find(history, rule, environments, catalog.deployingJobs()))
              .get()
              .stream();
      case WORKFLOW -> new WorkflowDeployments(history.repository(), rule, production).find();
      case RELEASE -> new TagDeployments(history, rule, production, services).findReleases();
      case TAG -> new TagDeployments(history, rule, production, services).findTags();
      case MERGE -> new MergeDeployments(history, rule, production).find();
    };
  }

  /**
   * Returns whether the tags of an imported clone count as deployments. They do not if the
   * repository has a {@code by: tag} rule, if one of its services uses GitOps manifests, or if one
   * of the reports is a successful production deployment.
   */
  private boolean countsTagsOfClone(List<DeploymentReport> reports) {
    return !history.git().isEmpty()
        && rules.stream().noneMatch(rule -> rule.by() == Catalog.By.TAG)
        && services.stream().allMatch(service -> service.deployedFrom() == null)
        && reports.stream().noneMatch(report -> fromReport(report, "", false, false).isLive());
  }
}
