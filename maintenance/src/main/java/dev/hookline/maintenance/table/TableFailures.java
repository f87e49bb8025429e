package dev.hookline.maintenance.table;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the first failure of each table, so that a sweep can continue with the others. */
public final class TableFailures {

  private final Map<String, String> messages = new LinkedHashMap<>();

  /**
   * Runs a step unless its table has failed before, and returns whether it succeeded. A {@link
   * HooklineException} is recorded as the table's failure. It is rethrown instead if ClickHouse
   * does not respond or the thread is interrupted.
   */
  public boolean attempt(String table, Runnable step) {
    if (messages.containsKey(table)) {
      return false;
    }
    try {
      step.run();
      return true;
    } catch (HooklineException e) {
      if (isOutage(e) || isOutage(e.getCause()) || Thread.currentThread().isInterrupted()) {
        throw e;
      }
      messages.put(table, "%s: %.500s".formatted(table, e.getMessage()));
      return false;
    }
  }

  /** Returns each failed table with its cause. */
  public List<String> messages() {
    return List.copyOf(messages.values());
  }

  private static boolean isOutage(@Nullable Throwable failure) {
    return failure instanceof ClickHouseException e && !e.isRejected();
  }
}
