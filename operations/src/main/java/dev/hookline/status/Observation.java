package dev.hookline.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.application.ApplicationProgress;
import java.time.Duration;
import java.time.Instant;

/** A single result of a probe. A {@link Status} consists of the observations of all probes. */
public sealed interface Observation {

  /** The health of a component. It overrides earlier observations of the same component. */
  record ComponentHealth(Component component, Health health) implements Observation {}

  /** The value of a figure. It overrides earlier measurements of the same figure. */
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

  /**
   * A reason why events are missing even though every component may be up. If there are several
   * faults, the overall {@link Completeness} reports the first.
   */
  record Fault(Completeness verdict) implements Listed {
    @Override
    public String text() {
      return verdict.reason();
    }
  }

  /**
   * A problem that lowers the overall {@link Completeness}, such as a stalled partition, but ranks
   * below a {@link Fault}. Of several concerns, only the most severe one counts, or the later one
   * if they are equally severe.
   */
  record Concern(Completeness verdict) implements Listed {
    @Override
    public String text() {
      return verdict.reason();
    }
  }

  /**
   * Reports values that a typed table lacks. This can last, so it decides the overall {@link
   * Completeness} only if nothing else is wrong.
   */
  record UnfitValues(String text) implements Listed {}

  /** A problem that does not change the overall {@link Completeness}. */
  record Warning(String text) implements Listed {}

  /**
   * A warning that the gateway now answers all deliveries of a formerly working source with 401.
   */
  record RefusalWarning(String text) implements Listed {}

  /**
   * A problem with a user's materialized view. The web page shows it, so it must not quote a
   * payload.
   */
  record ViewWarning(String text) implements Observation {}

  /** Reports that accepted events may have waited too long for the job. */
  record Delay(String reason) implements Observation {}

  /** Reports that it is unknown whether accepted events are waiting for the job. */
  record UnknownDelay(String reason) implements Observation {}

  /** The time before which every accepted event has been audited. */
  record CompleteUntil(Instant time) implements Observation {}

  /** The derived table that was refreshed longest ago. */
  record OldestRefresh(String table, Instant time) implements Observation {}

  /** Reports that data files of ClickHouse's tables are missing. */
  record LostFiles() implements Observation {}

  /** See {@link Status#jobState} and {@link Status#blockedTaskManager}. */
  record JobState(String name, String blockedTaskManager) implements Observation {}

  /** See {@link Status#application}. */
  record Progress(ApplicationProgress progress) implements Observation {}

  /** See {@link Status#gatewaySettings}. */
  record GatewaySettings(JsonNode json) implements Observation {}

  /** See {@link Status#workerTasks}. */
  record WorkerTasks(JsonNode json) implements Observation {}
}
