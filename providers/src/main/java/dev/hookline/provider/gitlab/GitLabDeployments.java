package dev.hookline.provider.gitlab;

import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the deployment status from GitLab's {@code deployment} event. */
final class GitLabDeployments {
  static final List<String> PATHS =
      List.of(
          "environment",
          "environment_tier",
          "deployment_tier",
          "commit_url",
          "deployable_url",
          "ref");

  /**
   * The GitLab deployment statuses that are stored. GitLab gives a status no id, so its position in
   * this list serves as one. Statuses about approvals are left out, because they come long before
   * the deployment starts.
   */
  private static final List<String> STATUSES = List.of("running", "canceled", "failed", "success");

  /**
   * The deployment state that Hookline stores for the GitLab status at the same index of {@link
   * #STATUSES}.
   */
  private static final List<String> STATES =
      List.of("in_progress", "cancelled", "failure", "success");

  /**
   * Matches the environment names to which GitLab assigns the production tier by default. If such
   * an environment has the tier {@code other}, someone must have set that tier explicitly.
   */
  private static final Pattern GUESSED_AS_PRODUCTION = Pattern.compile("(?i)pro?d|live");

  private GitLabDeployments() {}

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields();
    int status = STATUSES.indexOf(event.action());
    Optional<Instant> at = fields.time("status_changed_at");
    if (status < 0 || at.isEmpty() || fields.id("deployment_id").isEmpty()) {
      return List.of();
    }
    String tier = fields.firstText("environment_tier", "deployment_tier");
    String commitUrl = fields.string("commit_url");
    return List.of(
        new DeploymentStatus(
            event.earliest(at.get()),
            event.repoId(),
            fields.id("deployment_id"),
            /* id= */ status + 1L,
            STATES.get(status),
            at.get(),
            fields.text("environment"),
            /* isMarkedProduction= */ tier.equals("production"),
            isMarkedNonProduction(tier, fields.text("environment")),
            // Only the URL has the whole hash.
            /* sha= */ commitUrl.substring(commitUrl.lastIndexOf('/') + 1),
            fields.text("ref"),
            /* payloadHashes= */ List.of(),
            /* deploymentCreatedAt= */ at.get(),
            fields.firstText("deployable_url", "commit_url"),
            /* pullRequestRunAt= */ fields.text("ref").startsWith("refs/merge-requests/")
                ? at.get()
                : null,
            /* workflow= */ "",
            /* job= */ ""));
  }

  /**
   * Returns whether GitLab's deployment tier says that the environment is not production. The tier
   * {@code other} is GitLab's default for unknown names, so it counts only if the name looks like
   * production, in which case someone has set it on purpose.
   */
  private static boolean isMarkedNonProduction(String tier, String environment) {
    return switch (tier) {
      case "", "production" -> false;
      case "other" -> GUESSED_AS_PRODUCTION.matcher(environment).find();
      default -> true;
    };
  }
}
