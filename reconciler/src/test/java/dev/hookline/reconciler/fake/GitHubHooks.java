package dev.hookline.reconciler.fake;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.simulator.organisation.Webhook;
import io.javalin.http.Context;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A fake of GitHub's API for one webhook and its list of deliveries. */
public final class GitHubHooks {
  public static final String OF_ORGANISATION = "/orgs/{org}/hooks";
  public static final String OF_REPOSITORY = "/repos/{owner}/{repo}/hooks";
  public static final String OF_APP = "/app/hook";

  /** The first delivery id. It is too large for a double to hold exactly. */
  private static final long FIRST_ID = (1L << 60) + 1;

  public volatile String scope = OF_ORGANISATION;
  public volatile String org = "acme";
  public volatile long installation = GitHubApp.INSTALLATION;

  /** The redeliveries that were requested. The test must deliver them itself. */
  public final Queue<Webhook> requested = new ConcurrentLinkedQueue<>();

  private final FakeApiServer server;
  private final List<JsonNode> attempts = new CopyOnWriteArrayList<>();
  private final List<Webhook> webhooks = new CopyOnWriteArrayList<>();

  GitHubHooks(FakeApiServer server) {
    this.server = server;
  }

  /** Adds a delivery attempt at the current time to the list. Status 0 stands for a timeout. */
  public void attempt(Webhook webhook, int status) {
    attempts.add(
        0,
        object(
                "id",
                FIRST_ID + webhooks.size(),
                "guid",
                webhook.deliveryId(),
                "event",
                webhook.eventType(),
                "installation_id",
                installation)
            .put("delivered_at", server.now().truncatedTo(ChronoUnit.SECONDS).toString())
            .put("status_code", status)
            .put("status", status / 100 == 2 ? "OK" : "Invalid HTTP Response: " + status));
    webhooks.add(webhook);
  }

  void register(FakeApiServer.Routes routes) {
    routes.add("GET /app/hook/config", request -> config(OF_APP));
    for (String list : List.of(OF_ORGANISATION, OF_REPOSITORY)) {
      routes.add(
          "GET " + list,
          request ->
              server.page(
                  request,
                  Stream.of(
                      object(
                          "id",
                          7,
                          "active",
                          true,
                          "created_at",
                          Instant.EPOCH,
                          "config",
                          config(list)))));
    }
    for (String hook :
        List.of(OF_ORGANISATION + "/{hook_id}", OF_REPOSITORY + "/{hook_id}", OF_APP)) {
      routes.add(
          "GET " + hook + "/deliveries",
          request ->
              server.page(
                  request,
                  attempts.stream()
                      .filter(
                          attempt ->
                              time(attempt, "/delivered_at")
                                  .isAfter(server.now().minus(Duration.ofDays(3)))),
                  "cursor"));
      routes.add(
          "GET " + hook + "/deliveries/{delivery_id}",
          request ->
              object("request", object("payload", FakeApiServer.json(webhook(request).body()))));
      routes.add(
          "POST " + hook + "/deliveries/{delivery_id}/attempts",
          request -> {
            requested.add(webhook(request.status(202)));
            return object();
          });
    }
  }

  /** Returns a hook's config. Hooks outside {@link #scope} point at another organisation. */
  private JsonNode config(String hookScope) {
    return object(
        "url",
        "https://example.org/webhooks/github/" + org + (hookScope.equals(scope) ? "" : "-other"));
  }

  private Webhook webhook(Context request) {
    return webhooks.get((int) (Long.parseLong(request.pathParam("delivery_id")) - FIRST_ID));
  }
}
