package dev.hookline.worker;

import dev.hookline.application.AuditCheck;
import dev.hookline.reconciler.api.ApiConnection;
import dev.hookline.task.ScheduledTask;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What an application adds to one worker.
 *
 * @param writing the tasks that write to ClickHouse, which start only if the worker has the
 *     writer's password
 * @param ofConnection returns the tasks that run for as long as a connection exists unchanged
 * @param auditCheck the check that follows each audit of new events
 * @param gauges returns current values; {@code /metrics} shows a name such as {@code failed.scopes}
 *     as {@code hookline_worker_failed_scopes}
 */
public record ApplicationTasks(
    List<ScheduledTask> writing,
    Function<ApiConnection, List<ScheduledTask>> ofConnection,
    Optional<AuditCheck> auditCheck,
    Supplier<Map<String, Number>> gauges) {

  public static final ApplicationTasks NONE =
      new ApplicationTasks(List.of(), connection -> List.of(), Optional.empty(), Map::of);
}
