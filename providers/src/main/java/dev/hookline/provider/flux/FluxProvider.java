package dev.hookline.provider.flux;

import dev.hookline.config.Secret;
import dev.hookline.contract.ContentHash;
import dev.hookline.model.FluxReportIds;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.ExtractedEvent;
import dev.hookline.provider.HubSignature;
import dev.hookline.provider.HubSignatureProvider;
import dev.hookline.provider.Identification;
import dev.hookline.provider.LabelValidator;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.SignatureError;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.ParsedBody;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The provider for Flux's {@code generic-hmac} webhooks, based on the source code of Flux's
 * notification controller. The event type is the body's {@code reason}. Flux sends no id and
 * retries with the same bytes, so the event id is a hash of type and body.
 */
public final class FluxProvider extends HubSignatureProvider {

  private static final String REQUEST_ID = "X-Request-Id";
  private static final String REASON = "reason";

  @Override
  public String name() {
    return FluxReportIds.SOURCE;
  }

  @Override
  public Optional<SignatureError> validateSignatureHeaders(
      RequestHeaders headers, Instant receivedAt) {
    return super.validateSignatureHeaders(headers, receivedAt)
        .map(
            error ->
                SignatureError.malformed(
                    error.message() + "; Flux's Provider needs the type generic-hmac"));
  }

  @Override
  protected String signatureHeader() {
    return "X-Signature";
  }

  /**
   * Identifies an event by a hash of its {@code reason} field and its body. A body without that
   * field is accepted too, so that the job can store it in {@code rejected_events}.
   */
  @Override
  public Identification identify(Delivery delivery, ParsedBody body) {
    String type = body.first(REASON).filter(LabelValidator::isLabel).orElse("unknown");
    return new Identification.Identified(
        ContentHash.ofEvent(type, delivery.body()),
        "",
        delivery.headers().first(REQUEST_ID).filter(LabelValidator::isLabel).orElse(""),
        type);
  }

  @Override
  public String eventId(OutgoingWebhook webhook) {
    return ContentHash.ofEvent(webhook.eventType(), webhook.body());
  }

  @Override
  public Optional<String> eventTypeField() {
    return Optional.of(REASON);
  }

  @Override
  public PathTree requiredFields(String eventType) {
    return FluxDeployments.FIELDS;
  }

  @Override
  public Optional<String> validatePayload(String eventType, Fields fields) {
    String reason = fields.string(REASON);
    return LabelValidator.isLabel(reason)
        ? FluxDeployments.validate(eventType, fields)
        : Optional.of(LabelValidator.errorMessage("'reason'", reason.isEmpty()));
  }

  @Override
  public ExtractedEvent extract(String eventType, Fields fields) {
    return ExtractedEvent.at(fields.time("timestamp"));
  }

  @Override
  public List<ModelObject> objects(ParsedEvent event) {
    return FluxDeployments.read(event);
  }

  @Override
  public Map<String, String> sign(OutgoingWebhook webhook, Secret secret) {
    String signature = HubSignature.sign(webhook.body(), secret);
    return Map.of(signatureHeader(), signature, REQUEST_ID, webhook.deliveryId());
  }
}
