package dev.hookline.provider.alertmanager;

import dev.hookline.model.ModelObject;
import dev.hookline.provider.Actor;
import dev.hookline.provider.BearerTokenProvider;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.ExtractedEvent;
import dev.hookline.provider.Identification;
import dev.hookline.provider.LabelValidator;
import dev.hookline.provider.NormalizedEvent.Credit;
import dev.hookline.provider.NormalizedEvent.Subject;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.ParsedBody;
import dev.hookline.provider.json.PathTree;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The provider for Prometheus Alertmanager's webhook format (version 4), which Grafana also sends.
 * The event type is the notification's status, {@code firing} or {@code resolved}.
 */
public final class AlertmanagerProvider extends BearerTokenProvider {

  public static final String NAME = "alertmanager";

  private static final String STATUS = "status";
  private static final PathTree GATEWAY_FIELDS = NotifiedAlert.withAlerts(STATUS);

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public PathTree gatewayFields(RequestHeaders headers) {
    return GATEWAY_FIELDS;
  }

  /**
   * Identifies a notification by a hash of its {@code status} field and its body. A body without a
   * status is accepted with the type {@code unknown}, because the sender would not retry after a
   * 400.
   */
  @Override
  public Identification identify(Delivery delivery, ParsedBody body) {
    Optional<String> status = body.first(STATUS);
    return identifyByContent(delivery, status.filter(LabelValidator::isLabel).orElse("unknown"));
  }

  @Override
  public Optional<String> eventTypeField() {
    return Optional.of(STATUS);
  }

  @Override
  public PathTree requiredFields(String eventType) {
    return NotifiedAlert.FIELDS;
  }

  @Override
  public Optional<String> validatePayload(String eventType, Fields fields) {
    List<NotifiedAlert> alerts = NotifiedAlert.allOf(fields);
    if (fields.count("alerts") > alerts.size()) {
      return Optional.of(
          "'alerts' must have at most %d elements; add labels to group_by"
              .formatted(alerts.size()));
    }
    return alerts.isEmpty()
        ? Optional.of("'alerts' must be an array of objects; send the default payload")
        : alerts.stream().flatMap(alert -> alert.validate().stream()).findFirst();
  }

  @Override
  public ExtractedEvent extract(String eventType, Fields fields) {
    List<NotifiedAlert> alerts = NotifiedAlert.allOf(fields);
    String entity =
        alerts.stream()
            .min(Comparator.comparing(NotifiedAlert::startedAt).thenComparing(NotifiedAlert::id))
            .map(first -> "incident:" + first.id())
            .orElse("");
    String action = fields.number("truncatedAlerts").orElse(0) > 0 ? "truncated" : "";
    return new ExtractedEvent(
        new Subject(action, 0, "", Actor.NONE, entity),
        alerts.stream().map(NotifiedAlert::changedAt).max(Comparator.naturalOrder()),
        Credit.NOTHING);
  }

  @Override
  public List<ModelObject> objects(ParsedEvent event) {
    Map<String, ModelObject> byId = new LinkedHashMap<>();
    for (NotifiedAlert alert : NotifiedAlert.allOf(event.fields())) {
      byId.putIfAbsent(alert.id(), alert.toObject(event));
    }
    return List.copyOf(byId.values());
  }
}
