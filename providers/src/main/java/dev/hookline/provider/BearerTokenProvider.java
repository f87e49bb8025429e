package dev.hookline.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.Secret;
import dev.hookline.contract.ContentHash;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Base class for providers whose senders authenticate with a bearer token (RFC 6750) and do not
 * give their events an id.
 */
public abstract class BearerTokenProvider implements Provider {

  private static final String AUTHORIZATION = "Authorization";
  private static final String REQUEST_ID = "X-Request-Id";
  private static final Pattern TOKEN = Pattern.compile("\\p{Graph}+");
  private static final Pattern BEARER = Pattern.compile("(?i)Bearer +(" + TOKEN.pattern() + ")");

  @Override
  public boolean usesBearerToken() {
    return true;
  }

  @Override
  public Optional<String> validateSecret(Secret secret) {
    return validateToken(secret);
  }

  /**
   * Returns an error message if the secret cannot be sent in an HTTP header, or empty if it can.
   */
  public static Optional<String> validateToken(Secret secret) {
    return TOKEN.matcher(secret.reveal()).matches()
        ? Optional.empty()
        : Optional.of("must be printable ASCII without spaces; use 'openssl rand -hex 32'");
  }

  @Override
  public Optional<SignatureError> validateSignatureHeaders(
      RequestHeaders headers, Instant receivedAt) {
    return token(headers).isPresent()
        ? Optional.empty()
        : Optional.of(
            SignatureError.malformed(
                "header Authorization must be 'Bearer TOKEN', with a token of secrets." + name()));
  }

  @Override
  public boolean verifySignature(Delivery delivery, List<Secret> secrets) {
    byte[] token = token(delivery.headers()).orElse("").getBytes(UTF_8);
    // The running time of isEqual depends only on the length of its first argument, so it reveals
    // nothing about the secret.
    return secrets.stream().anyMatch(secret -> MessageDigest.isEqual(token, secret.bytes()));
  }

  @Override
  public String eventId(OutgoingWebhook webhook) {
    return ContentHash.ofEvent(webhook.eventType(), webhook.body());
  }

  @Override
  public Map<String, String> sign(OutgoingWebhook webhook, Secret secret) {
    return Map.of(AUTHORIZATION, "Bearer " + secret.reveal(), REQUEST_ID, webhook.deliveryId());
  }

  /**
   * Uses a hash of the event type and the body as the event id, so that a retry gets the same id.
   */
  protected static Identification identifyByContent(Delivery delivery, String eventType) {
    return new Identification.Identified(
        ContentHash.ofEvent(eventType, delivery.body()),
        "",
        delivery.headers().first(REQUEST_ID).filter(LabelValidator::isLabel).orElse(""),
        eventType);
  }

  private static Optional<String> token(RequestHeaders headers) {
    return headers
        .first(AUTHORIZATION)
        .map(BEARER::matcher)
        .filter(Matcher::matches)
        .map(bearer -> bearer.group(1));
  }
}
