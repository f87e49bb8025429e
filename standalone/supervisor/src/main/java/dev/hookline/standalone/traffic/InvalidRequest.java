package dev.hookline.standalone.traffic;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.gateway.Request;
import dev.hookline.config.Secret;
import dev.hookline.provider.HubSignature;
import java.util.Arrays;
import java.util.List;

/** The kinds of request that a gateway must refuse, whatever the state of Kafka and Redis. */
public enum InvalidRequest {
  WRONG_SIGNATURE(401),
  NO_SIGNATURE(401),
  SHORT_SIGNATURE(401),
  /**
   * A GitHub request whose valid signature is in Jira's signature header, or the other way round.
   */
  SIGNED_LIKE_THE_OTHER_SOURCE(401),
  BROKEN_JSON(400),
  NO_BODY(400),
  NO_OBJECT(400),
  MORE_THAN_AN_OBJECT(400),
  FORM_WITH_BROKEN_PAYLOAD(400),
  FORM_WITHOUT_PAYLOAD(400),
  /** No event type, which GitHub sends in a header and Jira in the body. */
  NO_EVENT_TYPE(400),
  BLANK_IN_EVENT_TYPE(400),
  EVENT_TYPE_IS_NO_TEXT(400, "jira"),
  /** No delivery id. It applies only to GitHub, because a Jira delivery without an id is valid. */
  NO_ID(400, "github"),
  BLANK_IN_ID(400),
  LONG_ID(400),
  BLANK_IN_HOOK_ID(400, "github"),
  UNKNOWN_ORGANISATION(404),
  UNKNOWN_SOURCE(404),
  NO_MEDIA_TYPE(415),
  OTHER_MEDIA_TYPE(415),
  COMPRESSED(415),
  /** A body over 25 MiB, which is the most that GitHub sends. */
  TOO_LARGE(413);

  /** An organisation name that is well-formed, but not configured on any gateway. */
  public static final String NOBODY = "nobody";

  private static final String BLANK = "two words";
  private static final int MAX_ID_LENGTH = 255;
  private static final int MEBIBYTE = 1024 * 1024;
  private static final int TOO_MANY_MEBIBYTES = 26;

  private final int status;
  private final String onlySource;

  InvalidRequest(int status) {
    this(status, "");
  }

  InvalidRequest(int status, String onlySource) {
    this.status = status;
    this.onlySource = onlySource;
  }

  /** Returns the kinds of invalid request that can be made for a source, such as {@code github}. */
  public static List<InvalidRequest> of(String source) {
    return Arrays.stream(values())
        .filter(invalid -> invalid.onlySource.isEmpty() || invalid.onlySource.equals(source))
        .toList();
  }

  /**
   * Returns the HTTP status that the gateway must send, as documented in docs/connect/webhooks.md.
   */
  public int status() {
    return status;
  }

  /** Turns a valid JSON request, signed with {@code secret}, into this kind of invalid request. */
  public Request in(Request valid, String secret) {
    boolean jira = valid.path().startsWith("/webhooks/jira/");
    String signature = jira ? "X-Hub-Signature" : "X-Hub-Signature-256";
    String otherSourcesSignature = jira ? "X-Hub-Signature-256" : "X-Hub-Signature";
    String id = jira ? "X-Atlassian-Webhook-Identifier" : "X-GitHub-Delivery";
    return switch (this) {
      case WRONG_SIGNATURE ->
          valid.with(signature, HubSignature.sign(valid.body(), new Secret(secret + "x")));
      case NO_SIGNATURE -> valid.without(signature);
      case SHORT_SIGNATURE -> valid.with(signature, "sha256=00");
      case SIGNED_LIKE_THE_OTHER_SOURCE ->
          valid.without(signature).with(otherSourcesSignature, valid.headers().get(signature));
      case BROKEN_JSON -> signed(valid, signature, secret, "{\"zen\":");
      case NO_BODY -> signed(valid, signature, secret, "");
      case NO_OBJECT -> signed(valid, signature, secret, "[1, 2]");
      case MORE_THAN_AN_OBJECT ->
          signed(valid, signature, secret, new String(valid.body(), UTF_8) + " and more");
      case FORM_WITH_BROKEN_PAYLOAD -> form(signed(valid, signature, secret, "payload=%7B%zz"));
      case FORM_WITHOUT_PAYLOAD -> form(signed(valid, signature, secret, "load=%7B%7D"));
      case NO_EVENT_TYPE ->
          jira ? signed(valid, signature, secret, "{}") : valid.without("X-GitHub-Event");
      case BLANK_IN_EVENT_TYPE ->
          jira
              ? signed(valid, signature, secret, "{\"webhookEvent\": \"" + BLANK + "\"}")
              : valid.with("X-GitHub-Event", BLANK);
      case EVENT_TYPE_IS_NO_TEXT -> signed(valid, signature, secret, "{\"webhookEvent\": 7}");
      case NO_ID -> valid.without(id);
      case BLANK_IN_ID -> valid.with(id, BLANK);
      case LONG_ID -> valid.with(id, "x".repeat(MAX_ID_LENGTH + 1));
      case BLANK_IN_HOOK_ID -> valid.with("X-GitHub-Hook-ID", BLANK);
      case UNKNOWN_ORGANISATION -> valid.to(valid.path().replaceFirst("[^/]+$", NOBODY));
      case UNKNOWN_SOURCE -> valid.to(valid.path().replaceFirst("github|jira", "unknown"));
      case NO_MEDIA_TYPE -> valid.without("Content-Type");
      case OTHER_MEDIA_TYPE -> valid.with("Content-Type", "text/plain");
      case COMPRESSED -> valid.with("Content-Encoding", "gzip");
      // The signature is wrong as well. The gateway cannot know that before it has read everything.
      case TOO_LARGE ->
          new Request(
              valid.path(),
              valid.headers(),
              " ".repeat(MEBIBYTE).getBytes(UTF_8),
              TOO_MANY_MEBIBYTES);
    };
  }

  private static Request signed(Request valid, String header, String secret, String body) {
    byte[] bytes = body.getBytes(UTF_8);
    return new Request(valid.path(), valid.headers(), bytes, 1)
        .with(header, HubSignature.sign(bytes, new Secret(secret)));
  }

  private static Request form(Request request) {
    return request.with("Content-Type", "application/x-www-form-urlencoded");
  }
}
