package dev.hookline.reconciler;

import static dev.hookline.reconciler.api.ApiFields.id;
import static dev.hookline.reconciler.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.reconciler.api.ApiException;
import dev.hookline.reconciler.api.GitHubApi;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A GitHub webhook that delivers to an organisation's URL at the gateway.
 *
 * @param name the hook's id, or {@code app} for an App's hook; unlike the path, it does not change
 *     when a repository is renamed
 * @param path the hook's path in GitHub's API
 * @param createdAt the epoch if GitHub does not report it
 */
record GitHubHook(String name, String path, Instant createdAt) {

  /**
   * Finds the active hooks that deliver to the organisation: those of the GitHub organisation, of
   * the App, and of the named repositories. If no repository is named and neither the GitHub
   * organisation nor the App has such a hook, it searches all repositories, at one request per
   * repository.
   *
   * @param problems receives a line for each inactive hook and each inaccessible repository, and
   *     advice if no hook is found
   */
  static List<GitHubHook> find(
      GitHubApi api, String org, List<String> repositories, Consumer<String> problems) {
    List<GitHubHook> hooks = new ArrayList<>();
    // A token often has permission for one kind of hook only.
    List<String> errors = new ArrayList<>();
    catchPermanentError(
        errors::add, () -> hooks.addAll(list(api, api.organisation(), org, problems)));
    if (api.installation().isPresent()) {
      catchPermanentError(
          errors::add,
          () -> {
            if (pointsAt(GitHubProvider.NAME, org, api.get("/app/hook/config"))) {
              hooks.add(new GitHubHook("app", "/app/hook", Instant.EPOCH));
            }
          });
    }
    for (String name :
        hooks.isEmpty() && repositories.isEmpty() ? api.repositories() : repositories) {
      catchPermanentError(
          problems, () -> hooks.addAll(list(api, api.repository(name), org, problems)));
    }
    if (hooks.isEmpty()) {
      errors.forEach(problems);
      problems.accept(
          "found no active hook whose URL ends with /webhooks/github/"
              + org
              + "; add one, or give the token the permission Webhooks");
    }
    return hooks;
  }

  /** Returns whether the token sees an active hook of the whole GitHub organisation. */
  static boolean coversOrganisation(GitHubApi api, String org) {
    List<GitHubHook> hooks = new ArrayList<>();
    Consumer<String> ignore = error -> {};
    catchPermanentError(ignore, () -> hooks.addAll(list(api, api.organisation(), org, ignore)));
    return !hooks.isEmpty();
  }

  private static List<GitHubHook> list(
      GitHubApi api, String owner, String org, Consumer<String> problems) {
    List<GitHubHook> hooks = new ArrayList<>();
    for (JsonNode hook :
        api.list(owner + "/hooks")
            .filter(found -> pointsAt(GitHubProvider.NAME, org, found.path("config")))
            .toList()) {
      String name = Long.toString(id(hook, "/id"));
      if (hook.path("active").asBoolean()) {
        hooks.add(new GitHubHook(name, owner + "/hooks/" + name, time(hook, "/created_at")));
      } else {
        problems.accept(
            "hook %s of %s is inactive; activate it, then backfill the gap (docs/connect/gaps.md#missed-deliveries)"
                .formatted(name, owner));
      }
    }
    return hooks;
  }

  static boolean pointsAt(String source, String org, JsonNode config) {
    return config.path("url").asText().matches(".*/webhooks/" + source + "/" + org + "/?(\\?.*)?");
  }

  static void catchPermanentError(Consumer<String> errors, Runnable request) {
    try {
      request.run();
    } catch (ApiException e) {
      if (!e.isPermanent()) {
        throw e;
      }
      errors.accept(e.getMessage());
    }
  }
}
