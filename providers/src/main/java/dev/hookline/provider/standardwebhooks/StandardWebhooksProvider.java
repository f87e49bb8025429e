package dev.hookline.provider.standardwebhooks;

import dev.hookline.config.Settings;
import dev.hookline.provider.ExtractedEvent;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import dev.hookline.provider.json.PayloadTime;
import dev.hookline.provider.json.Timestamps;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;

/**
 * The provider for any sender that follows the <a href="https://www.standardwebhooks.com">Standard
 * Webhooks</a> specification. The signature covers id, timestamp and body, so a captured delivery
 * can neither be changed nor be replayed after more than five minutes. Only the symmetric signature
 * ({@code v1}) is read.
 *
 * <p>Unlike for custom sources, the job reads the event time from the payload, because older Kafka
 * records of this provider do not carry an event time from the gateway.
 */
public final class StandardWebhooksProvider extends CustomProvider {

  public static final String NAME = "standard-webhooks";

  private static final SourceDescription DESCRIPTION =
      Settings.of(
          SourceDescription.class,
          Map.of(
              "signature", "header:webhook-signature v1,",
              "timestamp", "header:webhook-timestamp",
              "signed", "{id}.{timestamp}.{body}",
              "key", "base64",
              "id", "header:webhook-id",
              "type", "type",
              "optional", "type"));

  private static final String TIME_FIELD = "timestamp";
  private static final PathTree REQUIRED_FIELDS = PathTree.of(List.of(TIME_FIELD));
  private static final PathTree GATEWAY_FIELDS = PathTree.of(List.of("type", TIME_FIELD));

  public StandardWebhooksProvider() {
    super(NAME, DESCRIPTION);
  }

  /** Returns the minimum key length in bytes that the specification requires. */
  @Override
  protected int minKeyBytes() {
    return 24;
  }

  @Override
  public PathTree gatewayFields(RequestHeaders headers) {
    return GATEWAY_FIELDS;
  }

  @Override
  public PathTree requiredFields(String eventType) {
    return REQUIRED_FIELDS;
  }

  /** Extracts only the time, because each sender defines its own {@code data}. */
  @Override
  public ExtractedEvent extract(String eventType, Fields fields) {
    return ExtractedEvent.at(
        Timestamps.read(fields, TIME_FIELD, ChronoUnit.SECONDS)
            .filter(PayloadTime::isPlausibleUnixTime));
  }
}
