package dev.hookline.maintenance.erasure;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.ErasureScope;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Implements {@link ErasureScope} for one partition of a user's table, so that the code that
 * manages the table can find and replace erased values in it.
 */
final class UserTableScope implements ErasureScope {

  private final ClickHouseClient writer;
  private final Scrubber scrubber;
  private final SweptRows rows;
  private final Runnable beforeChange;
  private final Map<String, FieldRole> roles = new HashMap<>();

  UserTableScope(
      ClickHouseClient writer, Scrubber scrubber, SweptRows rows, Runnable beforeChange) {
    this.writer = writer;
    this.scrubber = scrubber;
    this.rows = rows;
    this.beforeChange = beforeChange;
  }

  @Override
  public String partition() {
    return rows.partition();
  }

  @Override
  public List<Sql> pages() {
    return new PartitionSweep(writer, scrubber, rows, /* bySpelling= */ true).pageConditions();
  }

  @Override
  public <T> void search(Sql query, List<String> texts, Class<T> type, Consumer<T> reader) {
    CandidateFilter candidates = scrubber.candidates();
    candidates
        .reader(writer)
        .forEach(query.with("may_match", candidates.condition(texts)), type, reader);
  }

  @Override
  public boolean matches(String source, String column, String value) {
    FieldRole role = roles.computeIfAbsent(column, FieldRole::ofColumn);
    return !scrubber.scrubEvent(source, value, role).equals(value);
  }

  @Override
  public long replaceTexts(Sql condition) {
    SweptRows selected =
        new SweptRows(rows.table(), rows.partition(), rows.firstBlock(), condition);
    return new PartitionSweep(writer, scrubber, selected, /* bySpelling= */ true)
        .run(beforeChange, events -> {});
  }
}
