package dev.hookline.contract;

/** The names of the Kafka headers of a {@link WebhookRecord}. Values are UTF-8 text. */
public final class Headers {

  /** The version of the wire format, as a decimal number. */
  public static final String SCHEMA_VERSION = "hookline-schema";

  /** Organisation, as configured in the gateway. */
  public static final String ORG = "hookline-org";

  /** The provider: {@link EventIdentity#source()}. */
  public static final String SOURCE = "hookline-source";

  /** The provider's id of the webhook; empty if it sends none. */
  public static final String HOOK_ID = "hookline-hook-id";

  /** The provider's id of the delivery; empty if it sends none. */
  public static final String DELIVERY_ID = "hookline-delivery-id";

  /** The provider's event type, such as {@code pull_request} or {@code jira:issue_created}. */
  public static final String EVENT_TYPE = "hookline-event-type";

  /** Content type of the body: {@link ContentType#wireName()}. */
  public static final String CONTENT_TYPE = "hookline-content-type";

  /** When the gateway received the delivery: epoch millis, decimal. */
  public static final String RECEIVED_AT = "hookline-received-at";

  /** {@link ContentHash} of the body. */
  public static final String CONTENT_HASH = "hookline-content-hash";

  /** Optional: {@link WebhookRecord#eventTime()} in epoch millis, decimal. */
  public static final String EVENT_TIME = "hookline-event-time";

  /** Optional: {@code true} if {@link WebhookRecord#retriesDiffer()}. */
  public static final String RETRIES_DIFFER = "hookline-retries-differ";

  /** Optional: {@link WebhookRecord#batchPosition()} as a decimal number; omitted if it is 0. */
  public static final String BATCH_POSITION = "hookline-batch-position";

  /**
   * Marks a record that is no event, and that readers skip. The worker writes one to make the
   * broker start a new segment, so that it can remove the previous one.
   */
  public static final String FILLER = "hookline-filler";

  /** Only in the dead-letter topic: {@link RejectReason#wireName()}. */
  public static final String REJECT_REASON = "hookline-reject-reason";

  /** Only in the dead-letter topic: a human-readable error. */
  public static final String REJECT_DETAIL = "hookline-reject-detail";

  /** Only in the dead-letter topic: {@code topic/partition/offset} of the rejected record. */
  public static final String REJECT_ORIGIN = "hookline-reject-origin";

  private Headers() {}
}
