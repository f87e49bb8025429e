package dev.hookline.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.progress.ApplicationProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/** One thing that a probe has found. A {@link Status} consists of those of all probes. */
public sealed interface Observation {

  /** The health of a component, which replaces an earlier one. */
  record ComponentHealth(Component component, Health health) implements Observation {}

  /** The value of a figure, which replaces an earlier one. */
  record Measurement(Figure figure, double value) implements Observation {
    Measurement(Figure figure, long count) {
      this(figure, (double) count);
    }

    Measurement(Figure figure, boolean isTrue) {
      this(figure, isTrue ? 1.0 : 0.0);
    }

    Measurement(Figure figure, Duration duration) {
      this(figure, Math.max(0, duration.toMillis()) / 1000.0);
    }
  }

  /** An observation that is listed among the {@linkplain Status#problems problems}. */
  sealed interface Listed extends Observation {
    /** Returns what is wrong and what to do. */
    String text();
  }

  /** Why events are missing although every component may be up. The first fault is the verdict. */
  record Fault(Completeness verdict) implements Listed {
    @Override
    public String text() {
      return verdict.reason();
    }
  }

  /** Why the status is not good. It ranks below faults, outages and later concerns of its level. */
  record Concern(Completeness verdict) implements Listed {
    @Override
    public String text() {
      return verdict.reason();
    }
  }

  /** A problem that does not change the verdict. */
  record Warning(String text) implements Listed {}

  /** A source that worked and now gets only 401. */
  record RefusalWarning(String text) implements Listed {}

  /** A problem of a user's view. The web page shows it, so it must quote no payload. */
  record ViewWarning(String text) implements Observation {}

  /** Accepted events may have waited too long. */
  record Delay(String reason) implements Observation {}

  /** It is unknown whether accepted events wait. */
  record UnknownDelay(String reason) implements Observation {}

  /** The audits have checked every event that was accepted before this time. */
  record CompleteUntil(Instant time) implements Observation {}

  /** The derived table that was refreshed longest ago. */
  record OldestRefresh(String table, Instant time) implements Observation {}

  /** Files of ClickHouse's tables are missing. */
  record LostFiles() implements Observation {}

  /** See {@link Status#jobState} and {@link Status#blockedTaskManager}. */
  record JobState(String name, String blockedTaskManager) implements Observation {}

  /** See {@link Status#application}. */
  record Application(ApplicationProgress.Snapshot progress, Map<String, Double> figures)
      implements Observation {}

  /** See {@link Status#gatewaySettings}. */
  record GatewaySettings(JsonNode json) implements Observation {}

  /** See {@link Status#workerTasks}. */
  record WorkerTasks(JsonNode json) implements Observation {}
}
