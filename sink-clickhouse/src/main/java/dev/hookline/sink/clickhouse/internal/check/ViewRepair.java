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
 * rows, and then discards every retry for that view. If the target table has no row of the block,
 * this class therefore runs the view's SELECT over the block's rows in the source table.
 *
 * <p>This is safe if the target's sorting key contains {@code ingest_block}, because any rows that
 * a concurrent insert writes are identical and replace each other.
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
            // This target does not deduplicate, so the insert that just succeeded wrote the rows.
            case REPLACED_BY_VERSION -> false;
            // We cannot tell whether the block was counted, and a backfill could count it twice.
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
    // If a merge has replaced some of the block's rows, the table can no longer supply them to the
    // views, so the block must be sent again.
    if (!views.stream().allMatch(view -> found.rows() == block.rows() && canBackfill(view))) {
      return false;
    }
    String filters = filters(block, found.partFilter());
    for (ViewInfo view : views) {
      // The server may have written only some of the view's rows, so compare the counts.
      if (view.form() == ViewInfo.Form.REPLACED_BY_VERSION
          || finder(view).findRecent(block).rows() < countSelectedRows(view, filters)) {
        backfill(view, filters, false);
      }
    }
    return true;
  }

  /** Whether backfilling the view is idempotent, and no other view reads or writes its target. */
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
      // Ignore views outside strictViews that fail validation, so that they can neither fail a
      // repair nor cause the block to be stored twice.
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
   * Returns a value for {@code additional_table_filters} that restricts every table that a view
   * reads to the block's rows. The token is inlined, because SQL inside a setting cannot use query
   * parameters.
   *
   * @param partFilter an additional condition for the sink's table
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
   * Inserts the result of the view's SELECT into its target. The insert is a single block, and so
   * atomic, because a partial insert would make the view look complete. The settings precede the
   * SELECT, which may have settings of its own.
   *
   * @param storedTwice whether the source table has the block twice; if so, the SELECT uses FINAL,
   *     which reads the whole table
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
