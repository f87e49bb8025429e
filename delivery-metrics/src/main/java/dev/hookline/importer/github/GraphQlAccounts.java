package dev.hookline.importer.github;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;

/** Converts the accounts in GitHub's GraphQL responses. */
final class GraphQlAccounts {
  private GraphQlAccounts() {}

  /**
   * Converts an account to the form of a webhook, or returns a null node if it was deleted. The
   * logins of bots are translated, because GraphQL names them differently.
   */
  static JsonNode account(JsonNode actor) {
    if (!actor.hasNonNull("databaseId")) {
      return JsonNodeFactory.instance.nullNode();
    }
    String type = text(actor, "/__typename");
    String login = text(actor, "/login");
    if (type.equals("Bot")) {
      login = login.equals("copilot-swe-agent") ? "Copilot" : login + "[bot]";
    }
    return object("id", actor.get("databaseId"), "login", login, "type", type);
  }
}
