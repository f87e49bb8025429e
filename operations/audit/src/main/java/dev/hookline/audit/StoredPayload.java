package dev.hookline.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.contract.WebhookRecord;
import java.util.Arrays;

/**
 * Computes the expected value of the column {@code payload}, as defined by
 * docs/reference/events.md#hourly-activity-per-person and the table's DDL.
 */
final class StoredPayload {

  /** A body with more bytes is not stored: the column is NULL then. */
  static final int MAX_BODY_BYTES = 1024 * 1024;

  private StoredPayload() {}

  /**
   * Returns the hash of the stored payload. That is the record's JSON, form-decoded if necessary,
   * with U+FFFD in place of invalid UTF-8.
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
      // there is no JSON in it, so the job rejects it and there is no row
      return "";
    }
  }
}
