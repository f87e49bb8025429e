package dev.hookline.reconciler.fake;

import static dev.hookline.clients.JsonObjects.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.Http;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.clients.gateway.Request;
import dev.hookline.simulator.acme.OrganisationHistory;
import io.javalin.Javalin;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import io.javalin.http.HttpResponseException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;

/**
 * A fake GitHub Enterprise Server that creates one App from a manifest, installs it, and really
 * sends its deliveries. It confirms each page at once. Other requests go on to a {@link
 * FakeApiServer}.
 */
public final class GitHubManifests implements AutoCloseable {
  private static final String API = "/api/v3";

  /** The App's key pair. It is shared, because generating a key takes seconds. */
  private static final KeyPair KEYS = generateKeys();

  /** Each manifest that was posted. */
  public final List<JsonNode> manifests = new CopyOnWriteArrayList<>();

  private final List<JsonNode> attempts = new CopyOnWriteArrayList<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final FakeApiServer api;
  private final Javalin server;
  private volatile String code = "";
  private volatile String owner = "";
  private volatile String hookUrl = "";
  private volatile String secret = "";
  private volatile boolean installed;

  public GitHubManifests(FakeApiServer api, int port) {
    this.api = api;
    server =
        Javalin.create(
                javalin -> {
                  var routes = javalin.routes;
                  routes.post("/organizations/{org}/settings/apps/new", this::create);
                  routes.post("/settings/apps/new", this::create);
                  routes.post(API + "/app-manifests/{code}/conversions", this::convert);
                  routes.get("/apps/hookline/installations/new", this::install);
                  appRoutes()
                      .forEach(
                          (route, handler) -> {
                            String[] parts = route.split(" ", 2);
                            HandlerType type =
                                Map.of(
                                        "GET",
                                        HandlerType.GET,
                                        "POST",
                                        HandlerType.POST,
                                        "PATCH",
                                        HandlerType.PATCH)
                                    .get(parts[0]);
                            routes.addHttpHandler(
                                type,
                                API + parts[1],
                                request -> {
                                  authenticate(request);
                                  handler.handle(request);
                                });
                          });
                  routes.get("/api/*", this::forward);
                  routes.post("/api/*", this::forward);
                })
            .start("127.0.0.1", port);
  }

  private static KeyPair generateKeys() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
      generator.initialize(2048); // the size of GitHub's keys
      return generator.generateKeyPair();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Serves a simulated organisation {@code acme} at the port in the first argument. */
  public static void main(String[] arguments) {
    FakeApiServer api = new FakeApiServer(Instant.now());
    api.requestsPerHour = 1_000_000;
    new OrganisationHistory(1, Instant.now().minusSeconds(3_600))
        .span(Duration.ofDays(28))
        .size(12, 3)
        .events(1_500, 1)
        .webhooks()
        .forEach(api::apply);
    System.out.println(
        "GitHub is at " + new GitHubManifests(api, Integer.parseInt(arguments[0])).url());
  }

  public String url() {
    return "http://127.0.0.1:" + server.port();
  }

  private Map<String, Handler> appRoutes() {
    return Map.of(
        "GET /app/installations",
        request -> reply(request, api.page(request, installations())),
        "GET /orgs/{org}/installation",
        request -> reply(request.status(installed ? 200 : 404), installation()),
        "POST /app/installations/{id}/access_tokens",
        request ->
            reply(
                request,
                object(
                    "token", FakeApiServer.TOKEN, "expires_at", Instant.now().plusSeconds(3_600))),
        "GET /app/hook/config",
        request -> reply(request, object("url", hookUrl)),
        "PATCH /app/hook/config",
        request -> {
          JsonNode config = FakeApiServer.json(request.bodyAsBytes());
          hookUrl = config.path("url").asText();
          secret = config.path("secret").asText();
          reply(request, object("url", hookUrl));
        },
        "GET /app/hook/deliveries",
        request -> reply(request, attempts),
        "POST /app/hook/deliveries/{id}/attempts",
        request -> {
          JsonNode old = attempts.get(attempts.size() - Integer.parseInt(request.pathParam("id")));
          deliver(old.path("event").asText(), old.path("guid").asText());
          reply(request.status(202), object());
        });
  }

  /** Returns the owner's installation, if there is one, behind a full page of others. */
  private Stream<JsonNode> installations() {
    JsonNode other = object("id", 12, "account", object("login", "someone-else"));
    return Stream.concat(
        Collections.nCopies(100, other).stream(),
        installed ? Stream.of(installation()) : Stream.empty());
  }

  private JsonNode installation() {
    return object("id", 11, "account", object("login", owner));
  }

  private void create(Context request) {
    JsonNode manifest = FakeApiServer.json(request.formParam("manifest").getBytes(UTF_8));
    manifests.add(manifest);
    owner = request.pathParamMap().getOrDefault("org", "acme");
    hookUrl = manifest.at("/hook_attributes/url").asText();
    secret = UUID.randomUUID().toString();
    code = UUID.randomUUID().toString();
    installed = false;
    attempts.clear();
    deliver("ping", UUID.randomUUID().toString());
    request.redirect(
        manifest.path("redirect_url").asText()
            + "?code="
            + code
            + "&state="
            + request.queryParam("state"));
  }

  private void convert(Context request) {
    if (!request.pathParam("code").equals(code)) {
      throw new HttpResponseException(404, "Not Found");
    }
    code = "";
    byte[] pkcs8 = KEYS.getPrivate().getEncoded();
    String pem =
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted(
                "RSA PRIVATE KEY",
                Base64.getMimeEncoder()
                    .encodeToString(Arrays.copyOfRange(pkcs8, 26, pkcs8.length)));
    reply(
        request.status(201),
        object(
            "id", 42, "html_url", url() + "/apps/hookline", "pem", pem, "webhook_secret", secret));
  }

  private void install(Context request) {
    installed = true;
    deliver("installation", UUID.randomUUID().toString());
    request.result("The App is installed.\n");
  }

  /** Returns the status of the hook's response; 0 if there is none. */
  private int post(Request signed) {
    HttpPost request = new HttpPost(hookUrl);
    signed.headers().forEach(request::setHeader);
    request.setEntity(new ByteArrayEntity(signed.body(), null));
    try {
      return Http.sendRemote(request, Duration.ofMinutes(1)).status();
    } catch (IOException e) {
      return 0;
    }
  }

  private synchronized void deliver(String event, String guid) {
    Request signed =
        new OutgoingDelivery(
                "github", "any", event, guid, "7", "application/json", "{}".getBytes(UTF_8))
            .request(secret);
    int status = post(signed);
    ObjectNode attempt =
        object(
            "id", attempts.size() + 1, "guid", guid, "event", event, "delivered_at", Instant.now());
    String failure = status == 0 ? "failed to connect to host" : "Invalid HTTP Response: " + status;
    attempts.add(
        0,
        attempt
            .put("status_code", status == 0 ? 502 : status)
            .put("status", status / 100 == 2 ? "OK" : failure));
  }

  private void authenticate(Context request) throws GeneralSecurityException {
    String token = String.valueOf(request.header("Authorization")).replace("Bearer ", "");
    int dot = token.lastIndexOf('.');
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initVerify(KEYS.getPublic());
    signature.update(token.substring(0, Math.max(0, dot)).getBytes(UTF_8));
    if (dot < 0 || !signature.verify(Base64.getUrlDecoder().decode(token.substring(dot + 1)))) {
      throw new HttpResponseException(401, "Bad credentials");
    }
  }

  private void forward(Context request) throws IOException, InterruptedException {
    api.sleep(Duration.between(api.now(), Instant.now()));
    HttpResponse<String> response =
        http.send(
            HttpRequest.newBuilder(
                    URI.create(request.fullUrl().replace(url(), api.url().toString())))
                .method(
                    request.req().getMethod(), HttpRequest.BodyPublishers.ofString(request.body()))
                .header("Authorization", String.valueOf(request.header("Authorization")))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    response
        .headers()
        .firstValue("Link")
        .ifPresent(link -> request.header("Link", link.replace(api.url().toString(), url())));
    request.status(response.statusCode()).result(response.body().getBytes(UTF_8));
  }

  private static void reply(Context request, Object json) {
    request.result(FakeApiServer.JSON.valueToTree(json).toString());
  }

  @Override
  public void close() {
    server.stop();
  }
}
