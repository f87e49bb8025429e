package dev.hookline.reconciler.fake;

import static dev.hookline.clients.JsonObjects.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.gateway.OutgoingDelivery;
import io.javalin.Javalin;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/**
 * A fake of GitLab's API for the webhooks of the group acme and its 200 projects, with their event
 * logs.
 */
public final class GitLabHooks implements AutoCloseable {
  public final AtomicInteger requests = new AtomicInteger();

  private final Map<String, List<JsonNode>> lists = new ConcurrentHashMap<>();
  private final FakeApiServer clock;
  private final Javalin server;

  public GitLabHooks(FakeApiServer clock) {
    this.clock = clock;
    IntStream.rangeClosed(1, 200).forEach(id -> list("groups/acme/projects").add(object("id", id)));
    server =
        Javalin.create(javalin -> javalin.routes.get("/api/v4/<path>", this::respond))
            .start("127.0.0.1", 0);
  }

  public String url() {
    return "http://127.0.0.1:" + server.port();
  }

  /** Adds a hook to an owner such as {@code projects/1}. */
  public ObjectNode addHook(String owner, int id, String org) {
    ObjectNode hook =
        object("id", id, "created_at", Instant.EPOCH, "alert_status", "executable")
            .put("url", "https://hooks.example/webhooks/gitlab/" + org);
    list(owner + "/hooks").add(hook);
    return hook;
  }

  /** Logs a delivery that begins now and takes ten seconds. */
  public ObjectNode log(String hookPath, OutgoingDelivery delivery, String status) {
    String redacted = new String(delivery.body(), UTF_8).replaceAll("\\w+@[\\w.]+", "[REDACTED]");
    String response =
        status.equals("202") ? object("identity", delivery.identity()).toString() : "";
    List<JsonNode> events = list(hookPath + "/events");
    ObjectNode entry =
        object("id", events.size(), "response_status", status, "response_body", response);
    entry.put("execution_duration", 10.0).put("created_at", clock.now().plusSeconds(10).toString());
    entry.set("request_headers", object("Idempotency-Key", delivery.deliveryId()));
    entry.set("request_data", FakeApiServer.json(redacted.getBytes(UTF_8)));
    events.add(0, entry);
    return entry;
  }

  private List<JsonNode> list(String path) {
    return lists.computeIfAbsent(path, unused -> new CopyOnWriteArrayList<>());
  }

  /** Answers another server's request about the group or its hooks; false for any other request. */
  public boolean respondIfAboutGroup(Context request) {
    boolean isAboutGroup = request.path().matches("/api/v4/groups/acme(/hooks.*)?");
    if (isAboutGroup) {
      respond(request);
    }
    return isAboutGroup;
  }

  private void respond(Context request) {
    requests.incrementAndGet();
    request.res().setDateHeader("Date", clock.now().toEpochMilli());
    String path = request.pathParam("path");
    if (!("Bearer " + FakeApiServer.TOKEN).equals(request.header("Authorization"))) {
      request.status(401);
    } else if (path.endsWith("/events") && FakeApiServer.number(request, "per_page", 20) > 20) {
      request.status(400);
    } else if (path.equals("groups/acme")) {
      request.result("{}");
    } else {
      request.result(clock.page(request, list(path).stream()).toString());
    }
  }

  @Override
  public void close() {
    server.stop();
  }
}
