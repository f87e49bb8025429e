package dev.hookline.reports.trace;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The longest wait of a change, in calendar time. The change's page highlights the same wait.
 *
 * @param part {@code pickup}, {@code review} or {@code deploy}; coding does not count as waiting
 * @param label completes the sentence "it waited longest ...", such as "for the first review"
 * @param seconds the duration in calendar time
 * @param workingTime such as "27 working min"; empty if all of the wait is working time
 * @param ongoing whether the wait has not ended yet
 */
@JsonNaming(SnakeCaseStrategy.class)
public record LongestWait(
    String part, String label, long seconds, String workingTime, boolean ongoing) {

  /**
   * Returns the longest wait of a change, or null if it never waited. An ongoing wait is measured
   * until now.
   */
  public static @Nullable LongestWait of(ChangeStatus status, Instant now) {
    ChangeWaits.Wait wait = ChangeWaits.longest(ChangeWaits.of(status, now));
    return wait == null
        ? null
        : new LongestWait(
            wait.kind(), wait.phrase(), wait.seconds(), wait.workingTime(), wait.to() == null);
  }
}
