package dev.hookline.reports.setup;

import dev.hookline.panels.ResultRow;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Which repositories and services have deployments.
 *
 * @param deploying the repositories with a deployment that counts for the metrics in the page's
 *     time range. Older deployments are ignored, because they do not show how a repository deploys
 *     today
 * @param withStatuses the repositories that have ever had a deployment status, in any environment
 * @param repositoryByService the repository of each service that has a counted deployment, ordered
 *     by descending number of deployments
 */
record DeployedServices(
    Set<String> deploying, Set<String> withStatuses, Map<String, String> repositoryByService) {

  private static final String SERVICES =
      """
      SELECT repo_name, service, countIf(counted) AS deployments,
             max(counted AND succeeded_at >= {from:DateTime64(3, 'UTC')}
                         AND succeeded_at < {to:DateTime64(3, 'UTC')}) AS is_deploying,
             max(method = 'deployment_status') AS has_statuses
      FROM v_deployments WHERE org = {org:String}
      GROUP BY repo_name, service ORDER BY deployments DESC, service LIMIT 10 * {limit:UInt32}
      """;

  static DeployedServices read(AssumptionSource source) {
    DeployedServices deployed =
        new DeployedServices(new HashSet<>(), new HashSet<>(), new LinkedHashMap<>());
    for (ResultRow row : source.rows(source.bind(SERVICES))) {
      String repository = row.text("repo_name");
      if (row.isTrue("is_deploying")) {
        deployed.deploying.add(repository);
      }
      if (row.isTrue("has_statuses")) {
        deployed.withStatuses.add(repository);
      }
      if (row.number("deployments") > 0 && !repository.isEmpty()) {
        deployed.repositoryByService.putIfAbsent(row.text("service"), repository);
      }
    }
    return deployed;
  }
}
