package dev.hookline.maintenance.erasure;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.PayloadBlocks;
import dev.hookline.clients.clickhouse.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Reads the stored payloads that contain any of several strings, and possibly some that do not. */
final class PayloadSearch {

  /**
   * Matches a search string that JSON does not escape, so that ClickHouse can filter the payloads
   * by it. To find any other string, all payloads must be read.
   */
  private static final Pattern PLAIN = Pattern.compile("[\\w .@+-]+");

  private static final String PAYLOADS =
      """
      SELECT payload FROM normalized_events
      WHERE _partition_id = {partition:String} AND payload IS NOT NULL
          AND ({read_all:Bool} OR multiSearchAnyCaseInsensitive(ifNull(payload, ''), (SELECT strings FROM private)))
      SETTINGS max_threads = 2""";

  private final ClickHouseClient clickHouse;
  private final Consumer<String> progress;

  PayloadSearch(ClickHouseClient clickHouse, Consumer<String> progress) {
    this.clickHouse = clickHouse;
    this.progress = progress;
  }

  /** Calls the reader with each payload that may contain one of the normalized strings. */
  void read(List<String> strings, Consumer<String> reader) {
    boolean readAll = !strings.stream().allMatch(PLAIN.asMatchPredicate());
    List<String> needles = new ArrayList<>(strings);
    // The Turkish capital İ is normalized to a plain i. Some JSON writers escape the plus sign.
    needles.addAll(List.of("İ", "\\u0130", "\\u002b"));
    for (String month : FeedPosition.read(clickHouse).eventPartitions()) {
      progress.accept("reading the payloads of " + month);
      Sql rows =
          Sql.of("normalized_events WHERE _partition_id = {partition:String}")
              .bind("partition", month);
      PayloadBlocks.limit(clickHouse, rows)
          .withPrivate(needles)
          .forEach(
              Sql.of(PAYLOADS).bind("partition", month).bind("read_all", readAll),
              String.class,
              reader);
    }
  }
}
