package dev.hookline.provider;

import dev.hookline.provider.NormalizedEvent.Credit;
import dev.hookline.provider.NormalizedEvent.Subject;
import java.time.Instant;
import java.util.Optional;

/**
 * The values that a provider extracts from a payload.
 *
 * @param time the event time; empty if the payload has none
 * @param credit the metric counts; they apply only if the time is valid
 */
public record ExtractedEvent(Subject subject, Optional<Instant> time, Credit credit) {}
