package dev.hookline.sink.sql;

import dev.hookline.sink.clickhouse.TargetValidationException;
import dev.hookline.sink.clickhouse.internal.client.SqlText;
import java.io.Serializable;
import java.util.List;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.state.OperatorStateStore;
import org.apache.flink.configuration.DeploymentOptions;
import org.apache.flink.configuration.HighAvailabilityOptions;
import org.apache.flink.configuration.ReadableConfig;
import org.apache.flink.configuration.StateRecoveryOptions;
import org.apache.flink.runtime.execution.SuppressRestartsException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a job whose updates would reset columns that the Flink table lacks. A job that was
 * accepted once may always resume, because adding a column must not stop it. Only its state proves
 * that, so a job that may have state is checked when it starts instead of when it is planned.
 *
 * @param table quoted for a statement
 * @param names the columns that have no DEFAULT and that the user has not allowed to be reset
 */
record OmittedColumns(String table, List<String> names) implements Serializable {
  private static final Logger LOG = LoggerFactory.getLogger(OmittedColumns.class);

  /** Validates a job that is being planned with this configuration. */
  void validatePlan(ReadableConfig job) throws TargetValidationException {
    if (!names.isEmpty() && !mayHaveState(job)) {
      throw new TargetValidationException(table, List.of(problem()));
    }
  }

  /** Validates a job that is starting, and records in its state that it was accepted. */
  void validateStart(OperatorStateStore state) throws Exception {
    ListState<Boolean> accepted =
        state.getUnionListState(new ListStateDescriptor<>("columns-accepted", Boolean.class));
    if (!names.isEmpty()) {
      if (!accepted.get().iterator().hasNext()) {
        throw new SuppressRestartsException(
            new TargetValidationException(table, List.of(problem())));
      }
      LOG.warn("the job resumes writing to {}, but {}", table, problem());
    }
    accepted.update(List.of(true));
  }

  /**
   * Whether the job may resume from a checkpoint or savepoint. In application mode, whose target is
   * "embedded", a JobManager that takes over plans the job again before it recovers the checkpoint.
   */
  private static boolean mayHaveState(ReadableConfig job) {
    return job.getOptional(StateRecoveryOptions.SAVEPOINT_PATH).isPresent()
        || ("embedded".equals(job.get(DeploymentOptions.TARGET))
            && !"NONE".equalsIgnoreCase(job.get(HighAvailabilityOptions.HA_MODE)));
  }

  private String problem() {
    return ("Flink's table lacks %s, and an update replaces the whole row, so it would reset these columns: add them to Flink's table."
            + " To accept the reset, set '%s' = '%s', or give each a default, as in ALTER TABLE %s MODIFY COLUMN %s DEFAULT <value>."
            + " To update only some columns, append to a CoalescingMergeTree, without a PRIMARY KEY and at least once")
        .formatted(
            names,
            ConnectorOptions.RESET_COLUMNS.key(),
            String.join(";", names),
            table,
            SqlText.identifier(names.get(0)));
  }
}
