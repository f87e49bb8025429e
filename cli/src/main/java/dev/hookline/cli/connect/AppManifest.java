package dev.hookline.cli.connect;

import static dev.hookline.clients.JsonObjects.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The manifest from which GitHub creates Hookline's App. The App is private and has only read
 * permissions.
 *
 * @param server GitHub's base URL, such as {@code https://github.com}
 * @param owner the organisation or personal account that will own the App
 * @param hookUrl the URL to which the App sends its webhooks
 */
record AppManifest(String server, String owner, boolean personal, String hookUrl) {

  private static final int MAX_NAME_LENGTH = 34;

  /**
   * The events that the App subscribes to, by the permission that they require. GitHub rejects a
   * manifest that lists an event without its permission.
   */
  private static final Map<String, List<String>> EVENTS_BY_PERMISSION =
      Map.of(
          "metadata", List.of("repository"),
          "contents", List.of("push", "release"),
          "pull_requests",
              List.of("pull_request", "pull_request_review", "pull_request_review_comment"),
          "issues", List.of("issues", "issue_comment"),
          "deployments", List.of("deployment_status"),
          "actions", List.of("workflow_run", "workflow_job"),
          "vulnerability_alerts", List.of("dependabot_alert"),
          "administration",
              List.of(
                  "branch_protection_configuration",
                  "branch_protection_rule",
                  "repository_ruleset"),
          "members", List.of("membership", "team", "organization"));

  /** Returns the REST API URL of a GitHub server. */
  static URI apiOf(String server) {
    String host = URI.create(server).getHost();
    return URI.create(
        host.equals("github.com") || host.endsWith(".ghe.com")
            ? "https://api." + host
            : server.replaceAll("/api/v3$", "") + "/api/v3");
  }

  /**
   * Returns the URL of the GitHub server that a REST API belongs to; the inverse of {@link #apiOf}.
   */
  static String serverOf(URI api) {
    String address = api.toString().replaceAll("/+$", "");
    return address.endsWith("/api/v3")
        ? address.replaceAll("/api/v3$", "")
        : address.replace("://api.", "://");
  }

  /** Returns the GitHub URL to which the browser posts the manifest. */
  String formUrl(String state) {
    return server
        + (personal ? "" : "/organizations/" + owner)
        + "/settings/apps/new?state="
        + state;
  }

  JsonNode json(String redirectUrl) {
    ObjectNode permissions = object();
    List<String> events = new ArrayList<>();
    new TreeMap<>(EVENTS_BY_PERMISSION)
        .forEach(
            (permission, itsEvents) -> {
              if (!personal || !permission.equals("members")) {
                permissions.put(permission, "read");
                events.addAll(itsEvents);
              }
            });
    String name = "Hookline " + owner;
    ObjectNode manifest =
        object("default_permissions", permissions, "default_events", events)
            .put("name", name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)))
            .put("url", server + "/" + owner)
            .put("redirect_url", redirectUrl)
            .put("public", false);
    return manifest.set("hook_attributes", object("url", hookUrl, "active", true));
  }
}
