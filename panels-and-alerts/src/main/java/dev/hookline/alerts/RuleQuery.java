package dev.hookline.alerts;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.application.Application;
import dev.hookline.application.UpdateInProgressException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.QueryWords;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.Outbox;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Validates and runs the query of an alert rule, and converts its rows into messages.
 *
 * <p>A rule that forwards events would return the same hours of events on every run. Each run
 * therefore first queries one checksum for each minute of the {@code at} column, and then reads
 * only the minutes that have changed. The checksums are only an optimization, because the message
 * ids prevent duplicates.
 */
public final class RuleQuery {
  /**
   * How far a provider's clock may be ahead of ours. An event that is dated further in the future
   * triggers its message only in a later run.
   */
  public static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

  private static final int ROWS_PER_QUERY = 2_000;
  private static final int ROWS_PER_BATCH = 1_000;
  private static final int MAX_BOUND_ORGANISATIONS = 1_000;
  private static final int MAX_READ_ATTEMPTS = 10;
  private static final Duration READ_BACKOFF = Duration.ofMillis(100);
  private static final Pattern LINE = Pattern.compile("\\(line (\\d{1,5}), col \\d+\\)");
  private static final Pattern QUOTED = Pattern.compile("[`'](\\w+)[`']");

  /**
   * Wraps a rule's query to add the columns {@code _millis}, {@code _minute} and {@code _hash}. The
   * format arguments are the time expression, the ordinal expression, the rule's SQL and a filter.
   */
  private static final String ROWS =
      """
      SELECT *, %s AS _millis, intDiv(_millis, 60000) AS _minute,
          toInt64(sipHash64(toString((subject, cause, %s)))) AS _hash
      FROM (%s
      ) WHERE subject IS NOT NULL AND cause IS NOT NULL AND %s""";

  private static final String CHECKSUMS =
      "SELECT _minute, count() AS rows, sum(_hash) AS checksum FROM (%s) GROUP BY _minute";
  private static final String SLICE =
      """
      SELECT * FROM (%s)
      WHERE _minute IN {_minutes:Array(Int64)} AND sipHash64(subject) %% {_slices:UInt32} = {_slice:UInt32}
      ORDER BY _millis, subject, %s, cause, %s""";

  private final AlertRule rule;
  private final MessageFactory factory;
  private final ClickHouseClient clickhouse;
  private final Application application = Application.load();
  private final Set<String> words;
  private final Map<String, String> types = new LinkedHashMap<>();

  /**
   * The checksum of each minute whose messages were already emitted, by organisation and epoch
   * minute. A checksum is the sum of the rows' hashes.
   */
  private final Map<String, Map<Long, Long>> checksums = new HashMap<>();

  /**
   * Prepares a rule's query, and validates it against ClickHouse.
   *
   * @throws RuleException if the rule is invalid
   * @throws ClickHouseException if ClickHouse does not respond
   */
  public RuleQuery(AlertRule rule, AlertConfig config, ClickHouseClient clickhouse) {
    this.rule = rule;
    this.clickhouse = clickhouse;
    rule.require(
        "to",
        config.destinations().containsKey(rule.destination()),
        "must be one of the destinations in the worker's settings: "
            + new TreeSet<>(config.destinations().keySet()));
    factory =
        new MessageFactory(
            rule,
            config.destinations().get(rule.destination()),
            config.template(rule.destination()));
    run(
        Sql.of("DESCRIBE (%s\n)".formatted(rule.sql())),
        "",
        column -> types.put(column.path("name").asText(), column.path("type").asText()));
    for (String column : List.of("subject", "cause")) {
      requireType(column, "", "String", "toString(...) AS " + column);
    }
    requireType("at", "DateTime", "DateTime", "toDateTime(...) AS at");
    requireType("resolves", "Bool", "Bool|UInt8", "toBool(...) AS resolves");
    requireType("ordinal", "Int", "U?Int", "toUInt32(...) AS ordinal");
    for (String column : List.of("once_keys", "url_path")) {
      requireType(column, "Array", "Array", "[...] AS " + column);
    }
    factory.validate(types.keySet());
    words = QueryWords.of(rule.sql(), clickhouse);
  }

  /**
   * Returns the organisations that have events, or whose webhooks were checked for missed
   * deliveries.
   *
   * @param known the result of an earlier call. These organisations are included without reading
   *     their rows again
   */
  public static List<String> organisations(ClickHouseClient clickhouse, List<String> known) {
    Sql sql =
        Sql.of(
                """
                SELECT DISTINCT org FROM events_by_hour WHERE org NOT IN {known:Array(String)}
                UNION DISTINCT SELECT org FROM hook_checks""")
            .bind("known", known.stream().limit(MAX_BOUND_ORGANISATIONS).toList());
    return Stream.concat(known.stream(), clickhouse.strings(sql).stream()).distinct().toList();
  }

  /** Returns whether the query might use the table, either directly or through views. */
  public boolean mayRead(String table) {
    return words.contains(table);
  }

  private void requireType(String column, String ifAbsent, String expected, String fix) {
    if (!types
        .getOrDefault(column, ifAbsent)
        .matches("(LowCardinality\\(|Nullable\\()*(" + expected + ").*")) {
      throw rule.errorAt(
          lineWith(column),
          "column '"
              + column
              + "' is "
              + types.getOrDefault(column, "missing")
              + "; select "
              + fix);
    }
  }

  public AlertRule rule() {
    return rule;
  }

  /**
   * Runs the rule, and emits a message for each row whose {@code at} column lies in a time range.
   * Messages with the same {@code subject} are emitted in order. A message that an earlier call
   * emitted may be skipped or emitted again.
   *
   * @param batches receives the messages; if it throws, the next call emits them again
   * @throws UpdateInProgressException if the application was updating its tables during every
   *     attempt
   */
  public void read(String org, Instant since, Instant until, Consumer<List<Message>> batches) {
    Map<String, Long> range =
        Map.of(
            "_since",
            Math.max(0, since.truncatedTo(ChronoUnit.MINUTES).getEpochSecond()),
            "_until",
            until.getEpochSecond());
    Map<Long, JsonNode> minutes = new TreeMap<>();
    run(
        Sql.of(CHECKSUMS.formatted(rows())).bindAll(range),
        org,
        minute -> minutes.put(minute.path("_minute").asLong(), minute));
    Map<Long, Long> emitted = checksums.computeIfAbsent(org, first -> new HashMap<>());
    emitted.keySet().retainAll(minutes.keySet());
    minutes
        .entrySet()
        .removeIf(
            minute ->
                Objects.equals(
                    emitted.get(minute.getKey()), minute.getValue().path("checksum").asLong()));

    Sql select =
        Sql.of(SLICE.formatted(rows(), orZero("resolves"), orZero("ordinal"))).bindAll(range);
    Iterator<Long> changed = minutes.keySet().iterator();
    while (changed.hasNext()) {
      List<Long> group = new ArrayList<>();
      long rowCount = 0;
      while (changed.hasNext() && rowCount < ROWS_PER_QUERY) {
        long minute = changed.next();
        group.add(minute);
        rowCount += minutes.get(minute).path("rows").asLong();
      }
      // A busy minute is read in slices. All rows of a subject are in one slice, and so stay in
      // order.
      long slices = (rowCount - 1) / ROWS_PER_QUERY + 1;
      Map<Long, Long> newChecksums = new HashMap<>();
      for (long slice = 0; slice < slices; slice++) {
        Sql sql = select.bind("_minutes", group).bind("_slices", slices).bind("_slice", slice);
        readConsistently(sql, org, batches)
            .forEach((minute, sum) -> newChecksums.merge(minute, sum, Long::sum));
      }
      emitted.putAll(newChecksums);
    }
  }

  /**
   * Returns the {@link #ROWS} subquery. If the rule has no {@code at} column, all rows are in
   * minute 0.
   */
  private String rows() {
    boolean hasTime = types.containsKey("at");
    return ROWS.formatted(
        hasTime ? "toUnixTimestamp64Milli(toDateTime64(at, 3))" : "toInt64(0)",
        orZero("ordinal"),
        rule.sql(),
        hasTime
            ? "at BETWEEN toDateTime({_since:UInt32}) AND toDateTime({_until:UInt32})"
            : "true");
  }

  private String orZero(String column) {
    return types.containsKey(column) ? column : "toUInt8(0)";
  }

  /**
   * Like {@link #readRows}, but makes up to ten attempts if the query overlaps with an update of
   * the application's tables, such as those of the delivery metrics.
   */
  private Map<Long, Long> readConsistently(Sql sql, String org, Consumer<List<Message>> batches) {
    for (int attempt = 1; ; attempt++) {
      try {
        Runnable check = application.beginQuery(clickhouse, org, words);
        // Checking once at the first batch is enough: the query sorts, so it has read all its
        // tables before it returns a row.
        AtomicBoolean isChecked = new AtomicBoolean();
        return readRows(
            sql,
            org,
            batch -> {
              if (!isChecked.getAndSet(true)) {
                check.run();
              }
              batches.accept(batch);
            });
      } catch (UpdateInProgressException e) {
        if (attempt == MAX_READ_ATTEMPTS) {
          throw e;
        }
        Sleeper.SYSTEM.sleepOrFail(READ_BACKOFF);
      }
    }
  }

  /**
   * Runs the query and emits a message for each row. Returns the sum of the rows' hashes for each
   * minute, which is computed again here because the rows may have changed since the checksum
   * query.
   */
  private Map<Long, Long> readRows(Sql sql, String org, Consumer<List<Message>> batches) {
    Map<Long, Long> sums = new HashMap<>();
    List<Message> batch = new ArrayList<>();
    AtomicLong bytes = new AtomicLong();
    run(
        sql,
        org,
        row -> {
          sums.merge(row.remove("_minute").asLong(), row.remove("_hash").asLong(), Long::sum);
          Instant at = Instant.ofEpochMilli(row.remove("_millis").asLong());
          Message message = factory.create(org, row, types.containsKey("at") ? at : null);
          batch.add(message);
          if (bytes.addAndGet(message.body().length) >= Outbox.BATCH_BYTES
              || batch.size() == ROWS_PER_BATCH) {
            batches.accept(List.copyOf(batch));
            batch.clear();
            bytes.set(0);
          }
        });
    if (!batch.isEmpty()) {
      batches.accept(batch);
    }
    return sums;
  }

  private void run(Sql sql, String org, Consumer<ObjectNode> reader) {
    try {
      clickhouse.forEachRow(sql.bind("org", org).bind("timezone", timezone(org)), reader);
    } catch (ClickHouseException e) {
      if (e.getCause() instanceof StreamConstraintsException) {
        throw rule.errorAt(
            rule.queryLine(),
            "a value is over 20 MB; select less, for example with left(column, 1000)");
      }
      int start = e.getMessage().indexOf("DB::Exception: ");
      if (start < 0) {
        throw e;
      }
      // Cut off the end of the message, where ClickHouse repeats the query or lists every token
      // that it would accept.
      String reason =
          e.getMessage()
              .substring(start)
              .replace("DB::Exception: ", "")
              .replaceFirst("(?s)\\.? ([Ii]n scope|Expected one of|\\(version).*", "")
              .replaceAll("\\s+", " ");
      throw rule.errorAt(lineOfError(reason), reason);
    }
  }

  /**
   * Returns the line of the rule file that a ClickHouse error refers to. If the error has no line
   * number, the line is guessed from the identifier that the error quotes.
   */
  private int lineOfError(String reason) {
    Matcher line = LINE.matcher(reason);
    if (line.find()) {
      return Integer.parseInt(line.group(1));
    }
    Matcher identifier = QUOTED.matcher(reason);
    return identifier.find() ? lineWith(identifier.group(1)) : rule.queryLine();
  }

  /**
   * Returns the organisation's time zone. Rules receive it as a query parameter, because
   * ClickHouse's date functions require a constant.
   */
  private String timezone(String org) {
    if (!rule.sql().contains("{timezone:String}")) {
      return "UTC";
    }
    Sql sql = Sql.of("SELECT timezone FROM internal_timezones WHERE org = {org:String}");
    return clickhouse.query(sql.bind("org", org)).at("/data/0/timezone").asText("UTC");
  }

  /**
   * Returns the number of the first line of the rule's query that contains the word. If none does,
   * returns the line at which the query starts.
   */
  private int lineWith(String word) {
    List<String> lines = rule.sql().lines().toList();
    return IntStream.rangeClosed(rule.queryLine(), lines.size())
        .filter(line -> lines.get(line - 1).matches("(?!\\s*--).*\\b" + word + "\\b.*"))
        .findFirst()
        .orElse(rule.queryLine());
  }
}
