package dev.hookline.provider.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.Secret;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.Actor;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.ExtractedEvent;
import dev.hookline.provider.Identification;
import dev.hookline.provider.Labels;
import dev.hookline.provider.NormalizedEvent.Credit;
import dev.hookline.provider.NormalizedEvent.Subject;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.Provider;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The API of docs/connect/api.md. Its secrets are bearer tokens (RFC 6750). The URL names the event
 * type, and the event id is a hash of type and body.
 */
public final class ApiProvider implements Provider {
  /** The provider's name. */
  public static final String NAME = "api";

  /** The event types. Each has a {@linkplain #path URL} of its own. */
  public static final List<String> EVENT_TYPES = List.of(Reports.DEPLOYMENT, Reports.INCIDENT);

  private static final String AUTHORIZATION = "Authorization";
  private static final String REQUEST_ID = "X-Request-Id";
  private static final Pattern TOKEN = Pattern.compile("\\p{Graph}+");
  private static final Pattern BEARER = Pattern.compile("(?i)Bearer +(" + TOKEN.pattern() + ")");

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String path(String org, String eventType) {
    return "/api/" + org + "/" + eventType + "s";
  }

  @Override
  public boolean usesBearerToken() {
    return true;
  }

  @Override
  public Optional<String> validateSecret(Secret secret) {
    return TOKEN.matcher(secret.reveal()).matches()
        ? Optional.empty()
        : Optional.of("must be printable ASCII without spaces; use 'openssl rand -hex 32'");
  }

  @Override
  public Optional<String> validateSignatureHeaders(RequestHeaders headers, Instant receivedAt) {
    return token(headers).isPresent()
        ? Optional.empty()
        : Optional.of("header Authorization must be 'Bearer TOKEN', with a token of secrets.api");
  }

  @Override
  public boolean verifySignature(Delivery delivery, List<Secret> secrets) {
    byte[] token = token(delivery.headers()).orElse("").getBytes(UTF_8);
    // The time of isEqual depends only on the length of its first argument.
    return secrets.stream().anyMatch(secret -> MessageDigest.isEqual(token, secret.bytes()));
  }

  @Override
  public Optional<String> validateBody(Delivery delivery, ContentType contentType) {
    return ReportValidator.validate(delivery, contentType);
  }

  @Override
  public Identification identify(Delivery delivery, ContentType contentType) {
    return new Identification.Identified(
        ContentHash.ofEvent(delivery.urlEventType(), delivery.body()),
        "",
        delivery.headers().first(REQUEST_ID).filter(Labels::isLabel).orElse(""),
        delivery.urlEventType());
  }

  @Override
  public String eventId(OutgoingWebhook webhook) {
    return ContentHash.ofEvent(webhook.eventType(), webhook.body());
  }

  @Override
  public PathTree requiredFields(String eventType) {
    return Reports.FIELDS;
  }

  @Override
  public ExtractedEvent extract(String eventType, Fields fields) {
    return new ExtractedEvent(
        new Subject("", 0, "", Actor.NONE, ""), Reports.time(eventType, fields), Credit.NOTHING);
  }

  @Override
  public List<ModelObject> objects(ParsedEvent event) {
    return Reports.read(event);
  }

  @Override
  public Map<String, String> sign(OutgoingWebhook webhook, Secret secret) {
    return Map.of(AUTHORIZATION, "Bearer " + secret.reveal(), REQUEST_ID, webhook.deliveryId());
  }

  private static Optional<String> token(RequestHeaders headers) {
    return headers
        .first(AUTHORIZATION)
        .map(BEARER::matcher)
        .filter(Matcher::matches)
        .map(bearer -> bearer.group(1));
  }
}
