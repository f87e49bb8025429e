package dev.hookline.contract;

/**
 * Why the job rejected a Kafka record. Each {@link #wireName} is stored in ClickHouse and must not
 * change.
 */
public enum RejectReason {
  /** A required header is missing. */
  MISSING_HEADER("missing_header"),
  /** A header has an invalid value. */
  INVALID_HEADER("invalid_header"),
  /** The record has an unknown version of the wire format. */
  UNSUPPORTED_VERSION("unsupported_version"),
  /** The record's key does not match its headers. */
  KEY_MISMATCH("key_mismatch"),
  /** The body does not match the hash that the gateway computed. */
  CONTENT_HASH_MISMATCH("content_hash_mismatch"),
  /** The body is not a well-formed JSON object. */
  MALFORMED_BODY("malformed_body"),
  /** The JSON is well-formed, but a required field cannot be read. */
  UNREADABLE_PAYLOAD("unreadable_payload"),
  /** A value of the event or of one of its objects does not fit its column. */
  COLUMN_LIMIT("column_limit"),
  /**
   * The same webhook sent two different bodies with the same event id. Only the first is counted.
   */
  IDENTITY_CONFLICT("identity_conflict"),
  /**
   * The event is stored, but missing from the hourly counts, because its window had expired
   * although the event was not late. This indicates a bug.
   */
  WINDOW_EXPIRED("window_expired");

  private final String wireName;

  RejectReason(String wireName) {
    this.wireName = wireName;
  }

  /** Returns the value for the {@code reason} column of {@code rejected_events}. */
  public String wireName() {
    return wireName;
  }
}
