package dev.hookline.metrics.cli.connect;

import static dev.hookline.clients.JsonObjects.object;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.connect.ConnectSecretCommand;
import dev.hookline.cli.connect.ConnectSession;
import dev.hookline.cli.connect.DefaultTables;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.config.Settings;
import dev.hookline.importer.jira.JiraApi;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.api.ApiException;
import dev.hookline.tables.typed.Models;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The {@code hookline connect jira} command, extended by an API token with which the worker imports
 * the history and the changes whose webhooks were lost.
 */
@Command(
    name = "jira",
    footer =
        "%nIf HOOKLINE_JIRA_URL and HOOKLINE_JIRA_TOKEN are set, Hookline also imports the history and missed changes.")
final class ConnectJiraWithImport extends ConnectSecretCommand.Jira {

  private static final String VARIABLES =
      "HOOKLINE_JIRA_URL, HOOKLINE_JIRA_TOKEN and, for Cloud, HOOKLINE_JIRA_USER";

  @Option(
      names = "--projects",
      split = ",",
      paramLabel = "KEY",
      description = "Import these projects even if they have sent no webhook.")
  private List<String> projects = new ArrayList<>();

  /** The ids of the fields with story points; empty unless this run has tested a token. */
  private List<String> pointFields = List.of();

  @Override
  protected void extendTables(ConnectSession connection, DefaultTables tables) throws IOException {
    if (!pointFields.isEmpty()) {
      String org = connection.key().org();
      tables.addColumn(
          connection,
          context.home(),
          Models.named("jira.issue").orElseThrow(),
          "story_points_%.51s".formatted(org.replace('-', '_')),
          "{path: %s, type: Float64, orgs: [\"%s\"]}"
              .formatted(pointFields.stream().map("issue.fields."::concat).toList(), org));
    }
  }

  @Override
  protected ObjectNode sections(ConnectSession connection) {
    ObjectNode sections = access(connection);
    if (!projects.isEmpty()) {
      sections.set("import", object("projects", projects));
    }
    return sections;
  }

  /**
   * Verifies the credentials, and returns them as the connection's {@code api} section. Without a
   * token it returns no section, which keeps the stored one.
   */
  private ObjectNode access(ConnectSession connection) {
    ApiConfig.Jira given =
        Settings.load(context.conf("apis.yaml"), ApiConfig.class, context.environment()).jira();
    Optional<ApiConfig.Jira> stored =
        connection.store().read(connection.key(), "api", ApiConfig.Jira.class);
    if (given.token().isEmpty()) {
      if (stored.isPresent() && !projects.isEmpty()) {
        requireProjects(stored.get(), connection);
      } else if (stored.isEmpty()) {
        connection
            .terminal()
            .print(
                "For the history, the story points and the changes during an outage, set "
                    + VARIABLES
                    + ", and run this again.");
      }
      return object();
    }
    // The ids of a different server would collide with the stored ones.
    if (stored.flatMap(ApiConfig.Jira::url).isPresent()
        && !stored.get().url().equals(given.url())) {
      throw HooklineException.error(
          "%s is connected to %s; set HOOKLINE_JIRA_URL to that address, or choose another name"
              .formatted(connection.key().org(), stored.get().url().get()));
    }
    requireProjects(given, connection);
    connection
        .terminal()
        .print(
            "The worker imports the history and missed changes of each project that sends a webhook, or that you name with --projects.");
    return object(
        "api",
        object(
            "url",
            given.url().orElseThrow().toString(),
            "user",
            given.user().orElse(null),
            "token",
            given.token().get().reveal()));
  }

  /** Fails unless the token sees a project, and each one that is named. */
  private void requireProjects(ApiConfig.Jira jira, ConnectSession connection) {
    try {
      JiraApi api = new JiraApi(jira, Sleeper.SYSTEM, connection.terminal()::log);
      pointFields = api.planningFields().points();
      List<String> visible = api.projects();
      if (visible.isEmpty()) {
        throw ApiException.permanent("the token sees no project");
      }
      for (String project : projects) {
        if (visible.stream().noneMatch(project::equalsIgnoreCase)) {
          throw HooklineException.error(
              "--projects: the token sees no project with the key %s; correct the key, or give the token access"
                  .formatted(project));
        }
      }
    } catch (ApiException e) {
      throw HooklineException.error(e.getMessage() + "; check " + VARIABLES, e);
    }
  }
}
