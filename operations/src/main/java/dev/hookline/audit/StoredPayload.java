package dev.hookline.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.contract.WebhookRecord;
import java.util.Arrays;

/** Computes the hash that an event's {@code payload} column should have, from its Kafka record. */
final class StoredPayload {

  /** The size of the largest body that is stored. For a larger body, {@code payload} is NULL. */
  static final int MAX_BODY_BYTES = 1024 * 1024;

  private StoredPayload() {}

  /**
   * Returns the hash of the payload that should be stored for a record. That payload is the
   * record's JSON, form-decoded if necessary, with U+FFFD in place of invalid UTF-8.
   *
   * @return empty if nothing is stored
   */
  static String hashOf(WebhookRecord record) {
    if (record.body().length > MAX_BODY_BYTES) {
      return "";
    }
    try {
      byte[] json = JsonBody.json(record.contentType(), record.body());
      byte[] stored = new String(json, UTF_8).getBytes(UTF_8);
      return Arrays.equals(stored, record.body()) ? record.contentHash() : ContentHash.of(stored);
    } catch (MalformedBodyException e) {
      // The body has no JSON, so the job rejects it and there is no row.
      return "";
    }
  }
}
