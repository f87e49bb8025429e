package dev.hookline.chaos.tables;

import dev.hookline.audit.ObjectComparison;
import dev.hookline.chaos.checker.ObjectsAgree.Comparison;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.List;

/** Compares the object tables with the events, as the audit does. */
public final class ObjectsReader {

  private ObjectsReader() {}

  /** Compares all object tables. The job must have caught up. */
  public static List<Comparison> read(ClickHouseClient clickHouse) {
    return ObjectComparison.ofIdleJob(clickHouse).stream()
        .map(found -> new Comparison(found.table(), found.objects(), found.differences()))
        .toList();
  }
}
