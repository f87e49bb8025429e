package dev.hookline.outbox;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/**
 * An outbox message that one worker has leased in order to send it.
 *
 * @param lease the token required to record the outcome
 * @param since when the reported event happened; if that is unknown, when the message was inserted
 * @param attempts the number of earlier attempts
 * @param abandoned whether an earlier lease expired without an outcome. The message may have
 *     arrived, so the worker must record an outcome without sending it.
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
