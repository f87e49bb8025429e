package dev.hookline.outbox;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/**
 * An outbox message that one worker has leased in order to send it.
 *
 * @param lease the token required to record the outcome
 * @param since the time of what the message reports; if that is unknown, the time of its insert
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
