package dev.hookline.gateway.authenticate;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.Secret;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.gateway.http.WebhookEndpoint;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.provider.Hmac;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.SourceDescription.HandshakeKind;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import io.javalin.http.Context;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Answers handshakes, the requests with which the sender of a custom source tests the webhook URL.
 * A handshake is never stored.
 */
public final class HandshakeResponder {

  private static final String ZOOM_TOKEN = "payload.plainToken";
  private static final PathTree ZOOM_FIELDS = PathTree.of(List.of("event", ZOOM_TOKEN));

  /** The size limit of an unsigned handshake. It is small because anyone can send one. */
  private static final int MAX_UNVERIFIED_BYTES = 256;

  private static final Pattern WOOCOMMERCE_PING = Pattern.compile("webhook_id=\\d+");
  private static final Pattern NOTION_TOKEN =
      Pattern.compile("\\s*\\{\\s*\"verification_token\"\\s*:\\s*\"([\\w-]{8,128})\"\\s*}\\s*");

  private HandshakeResponder() {}

  /**
   * Returns whether the request could be an unsigned handshake, whose body must be read even if the
   * signature headers are missing.
   */
  static boolean mayBeUnverified(CustomProvider provider, long contentLength) {
    HandshakeKind kind = provider.description().handshake().orElse(null);
    return (kind == HandshakeKind.WOOCOMMERCE || kind == HandshakeKind.NOTION)
        && contentLength <= MAX_UNVERIFIED_BYTES;
  }

  /**
   * Answers a handshake whose signature cannot be verified, or returns empty for any other body.
   * There are two: WooCommerce does not sign its ping, and Notion's first request contains the
   * secret with which it signs all later ones.
   *
   * @param offeredSecret receives Notion's secret, which is untrusted because anyone could have
   *     sent it
   */
  static Optional<WebhookResponse> answerUnverified(
      CustomProvider provider, byte[] body, Consumer<String> offeredSecret) {
    if (!mayBeUnverified(provider, body.length)) {
      return Optional.empty();
    }
    boolean isNotion = provider.description().handshake().orElseThrow() == HandshakeKind.NOTION;
    Matcher test = (isNotion ? NOTION_TOKEN : WOOCOMMERCE_PING).matcher(new String(body, UTF_8));
    if (!test.matches()) {
      return Optional.empty();
    }
    if (isNotion) {
      offeredSecret.accept(test.group(1));
    }
    return Optional.of(WebhookResponse.unverifiedHandshake());
  }

  /**
   * Answers a GET or HEAD request. For a custom source, the response is 404 if and only if a POST
   * would get 404, so a probe reveals nothing that a POST does not.
   */
  public static void answerProbe(Context context, Authenticator validator, Instant now) {
    String source = context.pathParam("source");
    String org = context.pathParam("org");
    context.header("Connection", "close").header("X-Content-Type-Options", "nosniff");
    Optional<CustomProvider> provider = validator.customProvider(org, source);
    if (provider.isEmpty()) {
      context.status(CustomSources.isCustom(source) ? 404 : 405);
      return;
    }
    HandshakeKind kind = provider.get().description().handshake().orElse(null);
    Optional<String> metaChallenge = WebhookEndpoint.queryParameter(context, "hub.challenge");
    String oktaChallenge = context.header("X-Okta-Verification-Challenge");
    if (kind == HandshakeKind.META && metaChallenge.isPresent()) {
      if (metaChallenge.get().matches("\\d{1,64}")) {
        context.contentType("text/plain").result(metaChallenge.get());
      } else {
        write(
            context,
            WebhookResponse.problem(Problem.UNIDENTIFIED, "hub.challenge must be 1 to 64 digits"));
      }
    } else if (kind == HandshakeKind.OKTA && oktaChallenge != null) {
      // Check the token, so that a wrong one fails the handshake, as it would fail every later
      // delivery.
      Optional<WebhookResponse> refusal =
          validator.validateHeaders(source, org, WebhookEndpoint.headers(context), now);
      refusal.ifPresent(response -> context.header("WWW-Authenticate", WebhookEndpoint.BASIC));
      write(
          context,
          refusal.orElseGet(() -> WebhookResponse.handshake("verification", oktaChallenge)));
    }
  }

  private static void write(Context context, WebhookResponse response) {
    context.status(response.status()).contentType(response.contentType()).result(response.json());
  }

  /**
   * Answers Zoom's handshake, or returns empty for any other body. The signature must have been
   * verified first, because the answer is an HMAC of a text that the caller chooses.
   *
   * @param secret supplies the secret with which the body was signed
   */
  public static Optional<WebhookResponse> answerZoom(
      CustomProvider provider, byte[] body, Supplier<Secret> secret) {
    if (!provider.description().handshake().equals(Optional.of(HandshakeKind.ZOOM))) {
      return Optional.empty();
    }
    try {
      Fields fields = FieldReader.read(ContentType.JSON, body, ZOOM_FIELDS);
      if (!fields.string("event").equals("endpoint.url_validation")) {
        return Optional.empty();
      }
      String plainToken = fields.string(ZOOM_TOKEN);
      byte[] hmac = Hmac.sign(secret.get().bytes(), plainToken.getBytes(UTF_8));
      WebhookResponse response = WebhookResponse.handshake("plainToken", plainToken);
      response.fields().put("encryptedToken", HexFormat.of().formatHex(hmac));
      return Optional.of(response);
    } catch (MalformedBodyException e) {
      return Optional.empty(); // a later validation step reports the malformed body
    }
  }
}
