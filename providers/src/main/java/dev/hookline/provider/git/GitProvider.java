package dev.hookline.provider.git;

import dev.hookline.config.Secret;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.Actor;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.ExtractedEvent;
import dev.hookline.provider.HubSignature;
import dev.hookline.provider.HubSignatureProvider;
import dev.hookline.provider.Identification;
import dev.hookline.provider.NormalizedEvent.Credit;
import dev.hookline.provider.NormalizedEvent.Subject;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.ParsedBody;
import dev.hookline.provider.json.PathTree;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The provider for the events that {@code hookline import git} sends. The event id is a hash of
 * type and body.
 */
public final class GitProvider extends HubSignatureProvider {
  public static final String NAME = "git";

  /** The event type for a batch of commits. Its time is that of the oldest commit. */
  public static final String COMMITS = "commits";

  /** The event type for tags and the tip of the default branch. Its time is that of the import. */
  public static final String REFS = "refs";

  private static final String TYPE = "type";
  private static final String DELIVERY = "X-Request-Id";
  private static final PathTree GATEWAY_FIELDS = PathTree.of(List.of(TYPE, "at"));

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public PathTree gatewayFields(RequestHeaders headers) {
    return GATEWAY_FIELDS;
  }

  @Override
  public Identification identify(Delivery delivery, ParsedBody body) {
    return Identification.byContent(delivery, DELIVERY, TYPE, body.first(TYPE));
  }

  @Override
  public Optional<String> eventTypeField() {
    return Optional.of(TYPE);
  }

  @Override
  public PathTree requiredFields(String eventType) {
    return GitObjects.FIELDS;
  }

  @Override
  public ExtractedEvent extract(String eventType, Fields fields) {
    long repoId = fields.number("repository.id").orElse(0);
    return new ExtractedEvent(
        new Subject("", repoId, fields.string("repository.name"), Actor.NONE, ""),
        fields.time("at"),
        Credit.NOTHING);
  }

  @Override
  public List<ModelObject> objects(ParsedEvent event) {
    return GitObjects.read(event);
  }

  @Override
  public String defaultBranch(Fields fields) {
    return fields.text(GitObjects.DEFAULT_BRANCH);
  }

  @Override
  public Map<String, String> sign(OutgoingWebhook webhook, Secret secret) {
    return Map.of(
        DELIVERY,
        webhook.deliveryId(),
        signatureHeader(),
        HubSignature.sign(webhook.body(), secret));
  }
}
