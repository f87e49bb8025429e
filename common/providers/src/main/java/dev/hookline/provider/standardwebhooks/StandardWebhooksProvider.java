package dev.hookline.provider.standardwebhooks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.Secret;
import dev.hookline.contract.ContentType;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.ExtractedEvent;
import dev.hookline.provider.Hmac;
import dev.hookline.provider.Identification;
import dev.hookline.provider.Labels;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.Provider;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import dev.hookline.provider.json.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Any sender that follows the <a href="https://www.standardwebhooks.com">Standard Webhooks</a>
 * specification. The signature covers id, timestamp and body, so a captured delivery can neither be
 * changed nor sent again later. Only the symmetric signature ({@code v1}) is read.
 */
public final class StandardWebhooksProvider implements Provider {

  /** The provider's name. */
  public static final String NAME = "standard-webhooks";

  /** The maximum clock skew between sender and gateway, in either direction. */
  static final Duration TOLERANCE = Duration.ofMinutes(5);

  private static final String ID = "webhook-id";
  private static final String TIMESTAMP = "webhook-timestamp";
  private static final String SIGNATURE = "webhook-signature";
  private static final String SECRET_PREFIX = "whsec_";

  private static final Pattern SECONDS = Pattern.compile("[0-9]{1,11}");

  /** Matches one entry of a space-separated list. Other entries may have other versions. */
  private static final Pattern V1 = Pattern.compile("(?<!\\S)v1,([A-Za-z0-9+/]{43}=)(?!\\S)");

  /** The specification's minimum. A shorter text is a password that happens to be base64. */
  private static final int MIN_KEY_BYTES = 24;

  private static final String TYPE_FIELD = "type";
  private static final String TIME_FIELD = "timestamp";
  private static final PathTree REQUIRED_FIELDS = PathTree.of(List.of(TIME_FIELD));

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Optional<String> validateSecret(Secret secret) {
    try {
      if (key(secret).length >= MIN_KEY_BYTES) {
        return Optional.empty();
      }
    } catch (IllegalArgumentException e) {
      // reported below, without the secret
    }
    return Optional.of(
        "must be "
            + SECRET_PREFIX
            + " and base64 of 24 bytes or more; copy it from the sender as it is shown there");
  }

  @Override
  public Optional<String> validateSignatureHeaders(RequestHeaders headers, Instant receivedAt) {
    for (String name : List.of(ID, TIMESTAMP, SIGNATURE)) {
      if (headers.first(name).isEmpty()) {
        return Optional.of("header " + name + " is missing");
      }
    }
    String timestamp = headers.first(TIMESTAMP).get();
    if (!SECONDS.matcher(timestamp).matches()) {
      return Optional.of("header " + TIMESTAMP + " must be the seconds since 1970");
    }
    Duration skew = Duration.between(receivedAt, Instant.ofEpochSecond(Long.parseLong(timestamp)));
    if (skew.abs().compareTo(TOLERANCE) > 0) {
      return Optional.of(
          "header %s is %d s %s the gateway's clock, at most %d s are accepted%s"
              .formatted(
                  TIMESTAMP,
                  skew.abs().toSeconds(),
                  skew.isNegative() ? "behind" : "ahead of",
                  TOLERANCE.toSeconds(),
                  CHECK_CLOCKS));
    }
    return signatures(headers).isEmpty()
        ? Optional.of("header " + SIGNATURE + " must hold a 'v1,' with 32 bytes in base64")
        : Optional.empty();
  }

  @Override
  public boolean verifySignature(Delivery delivery, List<Secret> secrets) {
    RequestHeaders headers = delivery.headers();
    return Hmac.matches(
        signatures(headers),
        secrets.stream().map(StandardWebhooksProvider::key).toList(),
        signedPrefix(headers.first(ID).orElse(""), headers.first(TIMESTAMP).orElse("")),
        delivery.body());
  }

  @Override
  public Identification identify(Delivery delivery, ContentType contentType) {
    String id = delivery.headers().first(ID).orElse("");
    if (!Labels.isLabel(id)) {
      return new Identification.Unidentified(Labels.errorMessage("header " + ID, id.isEmpty()));
    }
    Optional<String> type = FieldReader.readFirst(contentType, delivery.body(), TYPE_FIELD);
    if (!Labels.isLabel(type.orElse(null))) {
      return new Identification.Unidentified(
          Labels.errorMessage("the body's field " + TYPE_FIELD, type.isEmpty()));
    }
    return new Identification.Identified(id, "", id, type.get());
  }

  @Override
  public Optional<String> eventTypeField() {
    return Optional.of(TYPE_FIELD);
  }

  @Override
  public PathTree requiredFields(String eventType) {
    return REQUIRED_FIELDS;
  }

  /** Extracts only the time, because each sender defines its own {@code data}. */
  @Override
  public ExtractedEvent extract(String eventType, Fields fields) {
    return ExtractedEvent.at(Timestamps.read(fields, TIME_FIELD, ChronoUnit.SECONDS));
  }

  @Override
  public Map<String, String> sign(OutgoingWebhook webhook, Secret secret) {
    String timestamp = Long.toString(webhook.sentAt().getEpochSecond());
    byte[] signature =
        Hmac.sign(key(secret), signedPrefix(webhook.deliveryId(), timestamp), webhook.body());
    return Map.of(
        ID,
        webhook.deliveryId(),
        TIMESTAMP,
        timestamp,
        SIGNATURE,
        "v1," + Base64.getEncoder().encodeToString(signature));
  }

  private static byte[] signedPrefix(String id, String timestamp) {
    return (id + "." + timestamp + ".").getBytes(UTF_8);
  }

  private static List<byte[]> signatures(RequestHeaders headers) {
    return V1.matcher(headers.first(SIGNATURE).orElse(""))
        .results()
        .map((MatchResult found) -> Base64.getDecoder().decode(found.group(1)))
        .toList();
  }

  /**
   * Decodes the signing key.
   *
   * @throws IllegalArgumentException if the secret is not base64
   */
  private static byte[] key(Secret secret) {
    String text = secret.reveal();
    return Base64.getDecoder()
        .decode(text.startsWith(SECRET_PREFIX) ? text.substring(SECRET_PREFIX.length()) : text);
  }
}
