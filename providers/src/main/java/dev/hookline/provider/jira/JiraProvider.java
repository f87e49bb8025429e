package dev.hookline.provider.jira;

import dev.hookline.config.Secret;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.Actor;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.EventKey;
import dev.hookline.provider.ExtractedEvent;
import dev.hookline.provider.HubSignature;
import dev.hookline.provider.HubSignatureProvider;
import dev.hookline.provider.Identification;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.JsonValue;
import dev.hookline.provider.json.ParsedBody;
import dev.hookline.provider.json.PathTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The provider for Jira, based on "Webhooks" in the Jira Cloud documentation. The event type is the
 * body's {@code webhookEvent}. The event id is a hash of type and body, because Jira Cloud gives
 * the same event a different id in each webhook, and Data Center sends no id.
 */
public final class JiraProvider extends HubSignatureProvider {
  public static final String NAME = "jira";

  static final String IDENTIFIER = "X-Atlassian-Webhook-Identifier";
  static final String EVENT_FIELD = "webhookEvent";

  /**
   * The event type that Hookline assigns to a webhook from a Jira workflow's post function, because
   * its body names none.
   */
  static final String POST_FUNCTION = "post_function";

  private static final String TRANSITION = "transition";
  private static final PathTree GATEWAY_FIELDS =
      JiraChangelog.withItems(
          PathTree.of(
              Stream.concat(
                      Stream.of(EVENT_FIELD, TRANSITION),
                      JiraEventTimes.TABLE.rules().stream().flatMap(rule -> rule.paths().stream()))
                  .toList()));

  @Override
  public String name() {
    return NAME;
  }

  @Override
  protected String signatureHeader() {
    return "X-Hub-Signature";
  }

  @Override
  public PathTree gatewayFields(RequestHeaders headers) {
    return GATEWAY_FIELDS;
  }

  @Override
  public Identification identify(Delivery delivery, ParsedBody body) {
    boolean hasTransition = body.fields().kind(TRANSITION) == JsonValue.Kind.OBJECT;
    Optional<String> event =
        body.first(EVENT_FIELD).or(() -> Optional.of(POST_FUNCTION).filter(any -> hasTransition));
    return Identification.byContent(delivery, IDENTIFIER, EVENT_FIELD, event);
  }

  @Override
  public Optional<String> eventTypeField() {
    return Optional.of(EVENT_FIELD);
  }

  @Override
  public PathTree requiredFields(String eventType) {
    return JiraPayloads.requiredFields(eventType);
  }

  @Override
  public Optional<String> mainObject(String eventType) {
    return JiraPayloads.mainObject(eventType);
  }

  @Override
  public ExtractedEvent extract(String eventType, Fields fields) {
    return JiraPayloads.extract(eventType, fields);
  }

  @Override
  public List<EventKey> importKeys(String eventType, Fields fields) {
    return JiraKeys.read(eventType, fields);
  }

  @Override
  public List<Actor> namedAccounts(Fields fields) {
    return JiraAccounts.named(fields);
  }

  @Override
  public List<ModelObject> objects(ParsedEvent event) {
    return JiraIssues.read(event);
  }

  @Override
  public Map<String, String> sign(OutgoingWebhook webhook, Secret secret) {
    Map<String, String> headers = new LinkedHashMap<>();
    if (!webhook.deliveryId().isEmpty()) {
      headers.put(IDENTIFIER, webhook.deliveryId());
    }
    headers.put(signatureHeader(), HubSignature.sign(webhook.body(), secret));
    return headers;
  }
}
