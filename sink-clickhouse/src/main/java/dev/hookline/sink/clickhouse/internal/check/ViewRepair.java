package dev.hookline.sink.clickhouse.internal.check;

import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.client.BlockFinder;
import dev.hookline.sink.clickhouse.internal.client.DependentViews;
import dev.hookline.sink.clickhouse.internal.client.QueryFailedException;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.client.SqlText;
import dev.hookline.sink.clickhouse.internal.settings.ReservedSettings;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backfills materialized views that are missing a block after a server crash.
 *
 * <p>A killed server may have recorded a block's token in a view's target table without storing the
 * rows. It then discards each retry for that view. So if the target table has no row of the block,
 * this class runs the view's SELECT over the block's rows in the source table.
 *
 * <p>That is safe if the target table is keyed by the block: rows that arrive concurrently are
 * identical, and replace each other.
 */
public final class ViewRepair implements DependentViews {
  private static final Logger LOG = LoggerFactory.getLogger(ViewRepair.class);

  /** How long view definitions are cached, because a restore verifies many blocks. */
  private static final Duration MAX_AGE = Duration.ofSeconds(5);

  private final ServerConnection server;
  private final TargetTable table;
  private final Map<TableName, BlockFinder> finders = new HashMap<>();

  /** The cached view definitions; null before the first block. */
  private List<ViewInfo> views;

  private long viewsReadAt;

  /** Creates a repair for the views that depend on {@code table}. */
  public ViewRepair(ServerConnection server, TargetTable table) {
    this.server = server;
    this.table = table;
  }

  @Override
  public void repair(SealedBlock block) throws QueryFailedException, InterruptedException {
    readViews();
    for (ViewInfo view : views) {
      boolean missing =
          switch (view.form()) {
            case KEYED_BY_BLOCK -> !finder(view).contains(block);
            // The insert that just succeeded wrote the rows: this table does not deduplicate.
            case REPLACED_BY_VERSION -> false;
            // There is no way to tell whether the block was counted, and it must not count twice.
            case ADDITIVE -> false;
          };
      if (missing) {
        LOG.warn(
            "{} is in {} but missing from {}: backfilling the view", block, table, view.name());
        backfill(view, filters(block, "true"), countRows(block) > block.rows());
      }
    }
  }

  @Override
  public boolean completeWithoutInsert(SealedBlock block, BlockFinder.Found found)
      throws QueryFailedException, InterruptedException {
    readViews();
    // After a merge has replaced rows of the block, only the insert has them.
    if (!views.stream().allMatch(view -> found.rows() == block.rows() && canBackfill(view))) {
      return false;
    }
    String filters = filters(block, found.partFilter());
    for (ViewInfo view : views) {
      // The server may have written only some of a view's rows, so one row proves nothing.
      if (view.form() == ViewInfo.Form.REPLACED_BY_VERSION
          || finder(view).findRecent(block).rows() < countSelectedRows(view, filters)) {
        backfill(view, filters, false);
      }
    }
    return true;
  }

  /** Whether a backfill may be repeated, and the view's target involves no other view. */
  private boolean canBackfill(ViewInfo view) {
    return view.form() != ViewInfo.Form.ADDITIVE
        && view.target().isReplacing()
        && standsAlone(view, views);
  }

  /** Whether no other view reads or writes the view's target. */
  static boolean standsAlone(ViewInfo view, List<ViewInfo> views) {
    return !feedsAView(view, views)
        && views.stream()
                .filter(other -> other.target().name().equals(view.target().name()))
                .count()
            == 1;
  }

  private static boolean feedsAView(ViewInfo view, List<ViewInfo> views) {
    return views.stream().map(ViewInfo::name).anyMatch(view.target().directViews()::contains);
  }

  private long countSelectedRows(ViewInfo view, String filters)
      throws QueryFailedException, InterruptedException {
    String sql = "SELECT count() AS c FROM (%s) SETTINGS additional_table_filters = %s";
    return server.query(sql.formatted(view.select(), filters), Map.of()).get(0).getLong("c");
  }

  private void readViews() throws QueryFailedException, InterruptedException {
    long now = System.nanoTime();
    if (views == null || now - viewsReadAt > MAX_AGE.toNanos()) {
      SystemTableReader systemTables = new SystemTableReader(server, table);
      TableInfo source = systemTables.table(new TableName(table.database(), table.table()));
      // An inexact view must neither fail a repair nor make the table store a block twice.
      views =
          systemTables.dependentViews(
              source,
              view ->
                  view.name().isStrictFor(table)
                      || new ViewValidator(view, source, DeliveryMode.EXACTLY_ONCE)
                          .problems()
                          .isEmpty());
      views =
          views.stream()
              .filter(view -> !view.target().engine().equals("Null") || feedsAView(view, views))
              .toList();
      viewsReadAt = now;
    }
  }

  private BlockFinder finder(ViewInfo view) {
    return finders.computeIfAbsent(
        view.target().name(), name -> new BlockFinder(server, name.database(), name.table()));
  }

  /** Counts the block's rows in the source table. A block that is stored twice counts twice. */
  private long countRows(SealedBlock block) throws QueryFailedException, InterruptedException {
    String sql = "SELECT count() AS c FROM %s WHERE ingest_block = {block:String}";
    return server
        .query(sql.formatted(table.quoted()), Map.of("block", block.token()))
        .get(0)
        .getLong("c");
  }

  /**
   * Returns the value of {@code additional_table_filters} that limits each source table to the
   * block. The filters are SQL inside a setting, so their token cannot be a query parameter.
   *
   * @param partFilter a further condition for the sink's table
   */
  private String filters(SealedBlock block, String partFilter) {
    String blockFilter = "ingest_block = '%s'".formatted(block.token());
    Map<String, String> filters = new HashMap<>();
    for (ViewInfo view : views) {
      TableName target = view.target().name();
      filters.put(target.database() + "." + target.table(), blockFilter);
    }
    filters.put(table.toString(), blockFilter + " AND " + partFilter);
    return filters.entrySet().stream()
        .map(filter -> SqlText.literal(filter.getKey()) + ": " + SqlText.literal(filter.getValue()))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  /**
   * Inserts the result of the view's SELECT as one block, and so atomically: after a partial insert
   * the view would look complete. The settings precede the SELECT, which may have its own.
   *
   * @param storedTwice whether to use FINAL, which reads the whole table
   */
  private void backfill(ViewInfo view, String filters, boolean storedTwice)
      throws QueryFailedException, InterruptedException {
    String oneBlock =
        ReservedSettings.oneBlock().entrySet().stream()
            .map(setting -> setting.getKey() + " = " + setting.getValue())
            .collect(Collectors.joining(", "));
    String sql =
        """
        INSERT INTO %s (%s)
        SETTINGS insert_deduplicate = 0, async_insert = 0, max_insert_threads = 1, %s,
            final = %d, additional_table_filters = %s
        %s"""
            .formatted(
                view.target().name(),
                view.columns().stream().map(SqlText::identifier).collect(Collectors.joining(", ")),
                oneBlock,
                storedTwice ? 1 : 0,
                filters,
                view.select());
    server.query(sql, Map.of());
  }
}
