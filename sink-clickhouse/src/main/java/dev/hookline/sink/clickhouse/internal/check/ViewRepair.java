package dev.hookline.sink.clickhouse.internal.check;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.DependentViews;
import dev.hookline.sink.clickhouse.internal.client.QueryFailedException;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.settings.ReservedSettings;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills views that lack a block of their table after a crash of the server.
 *
 * <p>A killed server may remember the token of a block in a view's target and lack the rows. It
 * then drops each retry in the view as well. So if the target has no row of the block, the view's
 * own SELECT is run over the block's rows in the table.
 *
 * <p>That is safe for a target that is keyed by the block: if the rows arrive meanwhile, they are
 * equal, and one copy remains.
 */
public final class ViewRepair implements DependentViews {
  private static final Logger LOG = LoggerFactory.getLogger(ViewRepair.class);

  /** A restore verifies many blocks, and needs the views' definitions once. */
  private static final Duration MAX_AGE = Duration.ofSeconds(5);

  private final ServerConnection server;
  private final TargetTable table;

  /** Null before the first block. */
  private List<ViewInfo> views;

  private long viewsReadAt;

  /** Repairs the views behind {@code table}. */
  public ViewRepair(ServerConnection server, TargetTable table) {
    this.server = server;
    this.table = table;
  }

  @Override
  public void complete(SealedBlock block, long rows)
      throws QueryFailedException, InterruptedException {
    readViews();
    for (ViewInfo view : views) {
      boolean lacksBlock =
          switch (view.form()) {
            case KEYED_BY_BLOCK -> !hasRows(view, block);
            // The insert that has just succeeded wrote its rows: no window can have dropped them.
            case REPLACED_BY_VERSION -> false;
            // Nothing tells whether the block is counted, and a second time would be wrong.
            case ADDITIVE -> false;
          };
      if (lacksBlock) {
        LOG.warn("{} is in {} and not in {}: filling the view", block, table, view.name());
        server.query(fill(view, block, rows));
      }
    }
  }

  private void readViews() throws QueryFailedException, InterruptedException {
    long now = System.nanoTime();
    if (views == null || now - viewsReadAt > MAX_AGE.toNanos()) {
      SystemTables systemTables = new SystemTables(server);
      TableName name = new TableName(table.database(), table.table());
      views = systemTables.viewsBehind(systemTables.table(name));
      viewsReadAt = now;
    }
  }

  private boolean hasRows(ViewInfo view, SealedBlock block)
      throws QueryFailedException, InterruptedException {
    List<GenericRecord> count =
        server.query(
            "SELECT count() AS c FROM " + view.target().name() + " WHERE " + condition(block));
    return count.get(0).getLong("c") > 0;
  }

  /**
   * Runs the view's SELECT with a filter for the block on each table that it may read. FINAL, which
   * reads the whole table, is used only if the block is there twice.
   *
   * <p>The result goes in as one block, so as a whole or not at all: after a part of it the view
   * would seem complete. The settings stand before the SELECT, which may have its own.
   */
  private String fill(ViewInfo view, SealedBlock block, long rows) {
    String filters =
        Stream.concat(
                Stream.of(table.toString()),
                views.stream()
                    .map(ViewInfo::target)
                    .map(target -> target.name().database() + "." + target.name().table()))
            .distinct()
            .map(name -> SqlText.literal(name) + ": " + SqlText.literal(condition(block)))
            .collect(Collectors.joining(", ", "{", "}"));
    String oneBlock =
        ReservedSettings.oneBlock().entrySet().stream()
            .map(setting -> setting.getKey() + " = " + setting.getValue())
            .collect(Collectors.joining(", "));
    return "INSERT INTO %s (%s) SETTINGS insert_deduplicate = 0, async_insert = 0, max_insert_threads = 1, %s, final = %d, additional_table_filters = %s %s"
        .formatted(
            view.target().name(),
            view.columns().stream().map(SqlText::identifier).collect(Collectors.joining(", ")),
            oneBlock,
            rows > block.rows() ? 1 : 0,
            filters,
            view.select());
  }

  private static String condition(SealedBlock block) {
    return TableSchema.INGEST_BLOCK + " = '" + block.token() + "'";
  }
}
