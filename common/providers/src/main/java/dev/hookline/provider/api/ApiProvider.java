package dev.hookline.provider.api;

import dev.hookline.contract.ContentType;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.BearerTokenProvider;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.ExtractedEvent;
import dev.hookline.provider.Identification;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.util.List;
import java.util.Optional;

/**
 * The API of docs/connect/api.md. Its secrets are bearer tokens (RFC 6750). The URL names the event
 * type, and the event id is a hash of type and body.
 */
public final class ApiProvider extends BearerTokenProvider {
  /** The provider's name. */
  public static final String NAME = "api";

  /** The event types. Each has a {@linkplain #path URL} of its own. */
  public static final List<String> EVENT_TYPES = List.of(Reports.DEPLOYMENT, Reports.INCIDENT);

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
  public Identification identify(Delivery delivery, ContentType contentType) {
    return identifyByContent(delivery, delivery.urlEventType());
  }

  @Override
  public PathTree requiredFields(String eventType) {
    return Reports.FIELDS;
  }

  @Override
  public ExtractedEvent extract(String eventType, Fields fields) {
    return ExtractedEvent.at(Reports.time(eventType, fields));
  }

  @Override
  public List<ModelObject> objects(ParsedEvent event) {
    return Reports.read(event);
  }
}
