package dev.hookline.cli.connect;

import static dev.hookline.clients.JsonObjects.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.Terminal;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.api.ApiException;
import dev.hookline.reconciler.api.GitLabApi;
import java.util.Optional;

/**
 * Validates the GitLab API credentials that {@code hookline connect gitlab} stores for the worker.
 */
final class GitLabAccess {

  private final CliContext context;
  private final ConnectSession connection;

  GitLabAccess(CliContext context, ConnectSession connection) {
    this.context = context;
    this.connection = connection;
  }

  /**
   * Returns an object with the connection file's {@code api} section, or an empty object if no
   * GitLab API token is known.
   */
  ObjectNode sections() {
    Optional<ApiConfig.GitLab> access;
    try {
      access = access();
    } catch (SettingException | ApiException e) {
      throw HooklineException.error(
          e.getMessage() + "; check HOOKLINE_GITLAB_URL, HOOKLINE_GITLAB_GROUP and the token", e);
    }
    if (access.isEmpty()) {
      return object();
    }
    ApiConfig.GitLab gitlab = access.get();
    String token = gitlab.token().orElseThrow().reveal();
    return object(
        "api", object("url", gitlab.url(), "group", gitlab.group().orElse(null), "token", token));
  }

  /**
   * Returns the GitLab credentials from {@code apis.yaml} if they include a token, and otherwise
   * those stored earlier. A token from the file is first tested against GitLab's API, so that an
   * invalid token does not replace a working one.
   */
  private Optional<ApiConfig.GitLab> access() {
    Optional<ApiConfig.GitLab> stored =
        connection.store().read(connection.key(), "api", ApiConfig.GitLab.class);
    ApiConfig.GitLab given =
        Settings.load(context.conf("apis.yaml"), ApiConfig.class, context.environment()).gitlab();
    if (given.token().isEmpty()) {
      return stored;
    }
    String org = connection.key().org();
    // Refuse a different server, because its ids would collide with those of the stored server, and
    // the token may belong to the stored server.
    if (stored.isPresent() && !stored.get().url().equals(given.url())) {
      throw HooklineException.error(
          "%s is connected to %s; set HOOKLINE_GITLAB_URL to that address, or choose another name"
              .formatted(org, stored.get().url()));
    }
    String group = given.group().or(() -> stored.flatMap(ApiConfig.GitLab::group)).orElse(org);
    ApiConfig.GitLab gitlab = new ApiConfig.GitLab(given.url(), Optional.of(group), given.token());
    Terminal terminal = connection.terminal();
    int projects = new GitLabApi(gitlab, org, Sleeper.SYSTEM, terminal::log).projects().size();
    if (projects == 0) {
      throw ApiException.permanent("the token sees no project of " + group);
    }
    terminal.print("The token sees " + projects + " projects of " + group + ".");
    return Optional.of(gitlab);
  }
}
