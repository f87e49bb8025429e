package dev.hookline.reports.trace;

import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Where a change waited longest, in calendar time. The page of the change marks the same wait.
 *
 * @param part pickup, review or deploy; coding is no wait
 * @param label completes "it waited longest", such as "for the first review"
 * @param seconds its calendar time
 * @param workingTime such as "27 working min"; empty if all of the wait is working time
 * @param ongoing whether the change still waits there
 */
@JsonNaming(SnakeCaseStrategy.class)
public record LongestWait(
    String part, String label, long seconds, String workingTime, boolean ongoing) {

  /** Returns null if no wait is known. A wait that has not ended is measured until now. */
  public static @Nullable LongestWait of(ChangeStatus status, Instant now) {
    ChangeWaits.Wait wait = ChangeWaits.longest(ChangeWaits.of(status, now));
    return wait == null
        ? null
        : new LongestWait(
            wait.kind(), wait.phrase(), wait.seconds(), wait.workingTime(), wait.to() == null);
  }
}
