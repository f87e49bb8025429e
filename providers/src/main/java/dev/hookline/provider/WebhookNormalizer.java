package dev.hookline.provider;

import dev.hookline.contract.Headers;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.NormalizeResult.Normalized;
import dev.hookline.provider.NormalizeResult.Unreadable;
import dev.hookline.provider.NormalizedEvent.Credit;
import dev.hookline.provider.NormalizedEvent.EventTime;
import dev.hookline.provider.NormalizedEvent.Payload;
import dev.hookline.provider.NormalizedEvent.Receipt;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.Text;
import java.util.Optional;

/** The normalizer of all sources: reads the body once, then labels and credits the event. */
public final class WebhookNormalizer implements Normalizer {

  private static final long serialVersionUID = 1L;

  private final EventTimeAssigner timeAssigner;

  /**
   * A normalizer.
   *
   * @param lateness decides which events came too late for their hour's window
   */
  public WebhookNormalizer(Lateness lateness) {
    this.timeAssigner = new EventTimeAssigner(lateness);
  }

  @Override
  public NormalizeResult normalize(WebhookRecord record, int partition, long offset) {
    String source = record.identity().source();
    Optional<Provider> found = Providers.find(source);
    if (found.isEmpty()) {
      return new Unreadable(
          RejectReason.INVALID_HEADER,
          Headers.SOURCE + " must be one of " + Providers.names() + "; got '" + source + "'");
    }
    Provider provider = found.get();
    String eventType = record.eventType();
    Fields fields;
    try {
      fields =
          FieldReader.read(record.contentType(), record.body(), provider.requiredFields(eventType));
    } catch (MalformedBodyException e) {
      return new Unreadable(RejectReason.MALFORMED_BODY, Text.clean(e.getMessage()));
    }
    Optional<Unreadable> fault =
        provider.mainObject(eventType).flatMap(path -> faultOf(eventType, path, fields));
    if (fault.isPresent()) {
      return fault.get();
    }
    ExtractedEvent facts = provider.extract(eventType, fields);
    EventTime time = timeAssigner.assign(facts.time(), record.receivedAt());
    return new Normalized(
        new NormalizedEvent(
            record.identity(),
            receipt(record, partition, offset),
            facts.subject(),
            time,
            time.source() == EventTimeSource.PAYLOAD ? facts.credit() : Credit.NOTHING,
            Payload.of(record.body(), record.contentType())));
  }

  /**
   * A missing object leaves a row without counts; something else in its place means that the body
   * is not what its type says, and a row would hide that.
   */
  private static Optional<Unreadable> faultOf(String eventType, String path, Fields fields) {
    return switch (fields.kind(path)) {
      case ABSENT, NULL, OBJECT -> Optional.empty();
      default ->
          Optional.of(
              new Unreadable(
                  RejectReason.UNREADABLE_PAYLOAD,
                  "'%s' of event type '%s' must be an object; got %s"
                      .formatted(path, Text.clean(eventType), fields.kind(path).description())));
    };
  }

  private static Receipt receipt(WebhookRecord record, int partition, long offset) {
    return new Receipt(
        Text.clean(record.eventType()),
        Text.clean(record.deliveryId()),
        Text.clean(record.hookId()),
        record.receivedAt(),
        record.contentHash(),
        partition,
        offset);
  }
}
