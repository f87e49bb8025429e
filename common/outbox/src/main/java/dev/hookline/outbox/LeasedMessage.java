package dev.hookline.outbox;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/**
 * A message that one worker may send now.
 *
 * @param lease the token required to record the outcome
 * @param since the time of its cause, or else of its insert
 * @param attempts the number of earlier attempts
 * @param abandoned whether an earlier lease has ended without an outcome
 */
public record LeasedMessage(
    UUID id,
    UUID lease,
    String subject,
    Map<String, String> headers,
    byte[] body,
    Instant since,
    int attempts,
    boolean abandoned) {}
