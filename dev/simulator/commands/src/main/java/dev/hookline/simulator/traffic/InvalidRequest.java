package dev.hookline.simulator.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.gateway.Request;
import dev.hookline.config.Secret;
import dev.hookline.provider.HubSignature;
import java.util.Arrays;
import java.util.List;

/** A reason for which a gateway must refuse a request, whatever the state of Kafka and Redis. */
public enum InvalidRequest {
  WRONG_SIGNATURE(401),
  NO_SIGNATURE(401),
  SHORT_SIGNATURE(401),
  /** A valid signature in the header of the other provider. */
  SIGNED_LIKE_THE_OTHER_SOURCE(401),
  BROKEN_JSON(400),
  NO_BODY(400),
  NO_OBJECT(400),
  MORE_THAN_AN_OBJECT(400),
  FORM_WITH_BROKEN_PAYLOAD(400),
  FORM_WITHOUT_PAYLOAD(400),
  /** GitHub names the event type in a header, Jira in the body. */
  NO_EVENT_TYPE(400),
  BLANK_IN_EVENT_TYPE(400),
  EVENT_TYPE_IS_NO_TEXT(400, "jira"),
  /** A Jira event without an id is valid: it is identified by its body's hash. */
  NO_ID(400, "github"),
  BLANK_IN_ID(400),
  LONG_ID(400),
  BLANK_IN_HOOK_ID(400, "github"),
  UNKNOWN_ORGANISATION(404),
  UNKNOWN_SOURCE(404),
  NO_MEDIA_TYPE(415),
  OTHER_MEDIA_TYPE(415),
  COMPRESSED(415),
  /** Over 25 MiB, the most that GitHub sends. */
  TOO_LARGE(413);

  /** A valid name of an organisation that no gateway serves. */
  public static final String NOBODY = "nobody";

  private static final String BLANK = "two words";
  private static final int LONGEST_ID = 255;
  private static final int MEBIBYTE = 1024 * 1024;
  private static final int TOO_MANY_MEBIBYTES = 26;

  private final int status;
  private final String only;

  InvalidRequest(int status) {
    this(status, "");
  }

  InvalidRequest(int status, String only) {
    this.status = status;
    this.only = only;
  }

  /** All flaws that a provider's deliveries can have. */
  public static List<InvalidRequest> of(String source) {
    return Arrays.stream(values())
        .filter(invalid -> invalid.only.isEmpty() || invalid.only.equals(source))
        .toList();
  }

  /** The HTTP status that the gateway must answer, by docs/guides/webhooks.md. */
  public int status() {
    return status;
  }

  /**
   * A valid request with this flaw.
   *
   * @param good a valid JSON request
   * @param secret that it was signed with
   */
  public Request in(Request good, String secret) {
    boolean jira = good.path().startsWith("/webhooks/jira/");
    String signature = jira ? "X-Hub-Signature" : "X-Hub-Signature-256";
    String othersSignature = jira ? "X-Hub-Signature-256" : "X-Hub-Signature";
    String id = jira ? "X-Atlassian-Webhook-Identifier" : "X-GitHub-Delivery";
    return switch (this) {
      case WRONG_SIGNATURE ->
          good.with(signature, HubSignature.sign(good.body(), new Secret(secret + "x")));
      case NO_SIGNATURE -> good.without(signature);
      case SHORT_SIGNATURE -> good.with(signature, "sha256=00");
      case SIGNED_LIKE_THE_OTHER_SOURCE ->
          good.without(signature).with(othersSignature, good.headers().get(signature));
      case BROKEN_JSON -> signed(good, signature, secret, "{\"zen\":");
      case NO_BODY -> signed(good, signature, secret, "");
      case NO_OBJECT -> signed(good, signature, secret, "[1, 2]");
      case MORE_THAN_AN_OBJECT ->
          signed(good, signature, secret, new String(good.body(), UTF_8) + " and more");
      case FORM_WITH_BROKEN_PAYLOAD -> form(signed(good, signature, secret, "payload=%7B%zz"));
      case FORM_WITHOUT_PAYLOAD -> form(signed(good, signature, secret, "load=%7B%7D"));
      case NO_EVENT_TYPE ->
          jira ? signed(good, signature, secret, "{}") : good.without("X-GitHub-Event");
      case BLANK_IN_EVENT_TYPE ->
          jira
              ? signed(good, signature, secret, "{\"webhookEvent\": \"" + BLANK + "\"}")
              : good.with("X-GitHub-Event", BLANK);
      case EVENT_TYPE_IS_NO_TEXT -> signed(good, signature, secret, "{\"webhookEvent\": 7}");
      case NO_ID -> good.without(id);
      case BLANK_IN_ID -> good.with(id, BLANK);
      case LONG_ID -> good.with(id, "x".repeat(LONGEST_ID + 1));
      case BLANK_IN_HOOK_ID -> good.with("X-GitHub-Hook-ID", BLANK);
      case UNKNOWN_ORGANISATION -> good.to(good.path().replaceFirst("[^/]+$", NOBODY));
      case UNKNOWN_SOURCE -> good.to(good.path().replaceFirst("github|jira", "unknown"));
      case NO_MEDIA_TYPE -> good.without("Content-Type");
      case OTHER_MEDIA_TYPE -> good.with("Content-Type", "text/plain");
      case COMPRESSED -> good.with("Content-Encoding", "gzip");
      // The signature is wrong as well. The gateway cannot know that before it has read everything.
      case TOO_LARGE ->
          new Request(
              good.path(),
              good.headers(),
              " ".repeat(MEBIBYTE).getBytes(UTF_8),
              TOO_MANY_MEBIBYTES);
    };
  }

  private static Request signed(Request good, String header, String secret, String body) {
    byte[] bytes = body.getBytes(UTF_8);
    return new Request(good.path(), good.headers(), bytes, 1)
        .with(header, HubSignature.sign(bytes, new Secret(secret)));
  }

  private static Request form(Request request) {
    return request.with("Content-Type", "application/x-www-form-urlencoded");
  }
}
