package dev.hookline.provider.api;

import dev.hookline.contract.ContentType;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.BearerTokenProvider;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.ExtractedEvent;
import dev.hookline.provider.Identification;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.ParsedBody;
import dev.hookline.provider.json.PathTree;
import java.util.List;
import java.util.Optional;

/**
 * The provider for Hookline's own API, to which tools report deployments and incidents
 * (docs/connect/api.md). Senders authenticate with a bearer token (RFC 6750). The URL names the
 * event type, and the event id is a hash of type and body.
 */
public final class ApiProvider extends BearerTokenProvider {
  public static final String NAME = "api";

  /** The event types that Hookline's own API accepts. Each has its own {@linkplain #path URL}. */
  public static final List<String> EVENT_TYPES =
      List.of(ReportReader.DEPLOYMENT, ReportReader.INCIDENT);

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String path(String org, String eventType) {
    return "/api/" + org + "/" + eventType + "s";
  }

  @Override
  public Optional<String> validateBody(Delivery delivery, ContentType contentType) {
    return ReportValidator.validate(delivery, contentType);
  }

  @Override
  public Identification identify(Delivery delivery, ParsedBody body) {
    return identifyByContent(delivery, delivery.urlEventType());
  }

  @Override
  public PathTree requiredFields(String eventType) {
    return ReportReader.FIELDS;
  }

  @Override
  public ExtractedEvent extract(String eventType, Fields fields) {
    return ExtractedEvent.at(ReportReader.time(eventType, fields));
  }

  @Override
  public List<ModelObject> objects(ParsedEvent event) {
    return ReportReader.read(event);
  }
}
