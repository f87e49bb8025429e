package dev.hookline.alerts;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.factstore.FactReads;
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
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Runs the query of a validated rule.
 *
 * <p>A subscription returns hours of events at every run. So a run first queries one checksum for
 * each minute of causes, and reads only the minutes that have changed. The checksums only save
 * work: the ids decide what is sent.
 */
public final class RuleQuery {
  /**
   * How far a provider's clock may be ahead. An event dated further ahead triggers its message in a
   * later run.
   */
  public static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

  private static final int ROWS_PER_QUERY = 2_000;
  private static final int ROWS_PER_BATCH = 1_000;
  private static final int MAX_READ_ATTEMPTS = 10;
  private static final Duration READ_BACKOFF = Duration.ofMillis(100);
  private static final Pattern LINE = Pattern.compile("\\(line (\\d{1,5}), col \\d+\\)");
  private static final Pattern QUOTED = Pattern.compile("[`'](\\w+)[`']");

  private final Rule rule;
  private final MessageFactory factory;
  private final ClickHouseClient clickhouse;
  private final FactReads facts;
  private final boolean readsFacts;
  private final Map<String, String> types = new LinkedHashMap<>();

  /** By organisation and minute: the sum of the hashes of the rows that were emitted. */
  private final Map<String, Map<Long, Long>> checksums = new HashMap<>();

  /**
   * Validates the rule.
   *
   * @throws RuleException if the rule is invalid
   * @throws ClickHouseException if ClickHouse does not respond
   */
  public RuleQuery(Rule rule, AlertConfig config, ClickHouseClient clickhouse) {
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
        "DESCRIBE (" + rule.sql() + "\n)",
        "",
        column -> types.put(column.path("name").asText(), column.path("type").asText()));
    for (String column : List.of("subject", "cause")) {
      requireType(column, "", "String", "toString(...) AS " + column);
    }
    requireType("at", "DateTime", "DateTime", "toDateTime(...) AS at");
    requireType("resolves", "Bool", "Bool|UInt8", "toBool(...) AS resolves");
    requireType("ordinal", "Int", "U?Int", "toUInt32(...) AS ordinal");
    factory.validate(types.keySet());
    facts = new FactReads(clickhouse);
    readsFacts = facts.readsFacts(rule.sql());
  }

  /** The organisations that have events, or a hook that was checked. */
  public static List<String> organisations(ClickHouseClient clickhouse) {
    return clickhouse
        .query(
            "SELECT DISTINCT org FROM events_by_hour UNION DISTINCT SELECT org FROM hook_checks",
            Map.of())
        .path("data")
        .findValuesAsText("org");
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

  /** Returns the rule that this query runs. */
  public Rule rule() {
    return rule;
  }

  /**
   * Emits the messages for the causes in a time range, in order per subject. It may skip those that
   * it has emitted before.
   *
   * @param batches if it throws, the same messages are emitted again by the next call
   * @throws FactsChangingException if no read saw only whole updates of the facts
   */
  public void read(String org, Instant since, Instant until, Consumer<List<Message>> batches) {
    String rows = rows(since.truncatedTo(ChronoUnit.MINUTES), until);
    Map<Long, JsonNode> minutes = new TreeMap<>();
    run(
        "SELECT _minute, count() AS rows, sum(_hash) AS checksum FROM ("
            + rows
            + ") GROUP BY _minute",
        org,
        minute -> minutes.put(minute.path("_minute").asLong(), minute));
    Map<Long, Long> known = checksums.computeIfAbsent(org, first -> new HashMap<>());
    known.keySet().retainAll(minutes.keySet());
    known.forEach(
        (minute, checksum) -> {
          if (minutes.get(minute).path("checksum").asLong() == checksum) {
            minutes.remove(minute);
          }
        });
    Iterator<Long> changed = minutes.keySet().iterator();
    while (changed.hasNext()) {
      List<Long> group = new ArrayList<>();
      long count = 0;
      while (changed.hasNext() && count < ROWS_PER_QUERY) {
        group.add(changed.next());
        count += minutes.get(group.get(group.size() - 1)).path("rows").asLong();
      }
      // A busy minute is read in slices. Each has whole subjects, which keeps their order.
      long slices = (count - 1) / ROWS_PER_QUERY + 1;
      Map<Long, Long> read = new HashMap<>();
      for (long slice = 0; slice < slices; slice++) {
        readWholeUpdates(
            rows
                + " AND _minute IN "
                + group
                + " AND sipHash64(subject) % "
                + slices
                + " = "
                + slice,
            org,
            batches,
            read);
      }
      known.putAll(read);
    }
  }

  /** The rule's rows with three more columns. Without a column {@code at}, all are in minute 0. */
  private String rows(Instant since, Instant until) {
    boolean timed = types.containsKey("at");
    return "SELECT *, %s AS _millis, intDiv(_millis, 60000) AS _minute, toInt64(sipHash64(toString((subject, cause, %s)))) AS _hash FROM (%s\n) WHERE subject IS NOT NULL AND cause IS NOT NULL AND %s"
        .formatted(
            timed ? "toUnixTimestamp64Milli(toDateTime64(at, 3))" : "toInt64(0)",
            orZero("ordinal"),
            rule.sql(),
            timed
                ? "at BETWEEN toDateTime(%s) AND toDateTime(%s)"
                    .formatted(Math.max(0, since.getEpochSecond()), until.getEpochSecond())
                : "true");
  }

  private String orZero(String column) {
    return types.containsKey(column) ? column : "toUInt8(0)";
  }

  /** Reads again if the query may have seen half of an update of the facts. */
  private void readWholeUpdates(
      String rows, String org, Consumer<List<Message>> batches, Map<Long, Long> read) {
    if (!readsFacts) {
      readRows(rows, org, batches, read);
      return;
    }
    for (int attempt = 0; attempt < MAX_READ_ATTEMPTS; attempt++) {
      OptionalLong begin = facts.begin(org);
      if (begin.isPresent()) {
        // The query sorts, so it has read all its tables before it returns the first row.
        AtomicBoolean checked = new AtomicBoolean();
        AtomicBoolean whole = new AtomicBoolean(true);
        Map<Long, Long> sums = new HashMap<>();
        Consumer<List<Message>> ifWhole =
            batch -> {
              if (!checked.getAndSet(true)) {
                whole.set(facts.isWhole(org, begin.getAsLong()));
              }
              if (whole.get()) {
                batches.accept(batch);
              }
            };
        readRows(rows, org, ifWhole, sums);
        if (whole.get()) {
          sums.forEach((minute, sum) -> read.merge(minute, sum, Long::sum));
          return;
        }
      }
      Sleeper.SYSTEM.sleepOrFail(READ_BACKOFF);
    }
    throw new FactsChangingException(org);
  }

  /** Sums up the checksums of what was read, which may be newer than those of the first query. */
  private void readRows(
      String rows, String org, Consumer<List<Message>> batches, Map<Long, Long> read) {
    List<Message> batch = new ArrayList<>();
    AtomicLong bytes = new AtomicLong();
    run(
        rows
            + " ORDER BY _millis, subject, "
            + orZero("resolves")
            + ", cause, "
            + orZero("ordinal"),
        org,
        row -> {
          read.merge(row.remove("_minute").asLong(), row.remove("_hash").asLong(), Long::sum);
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
  }

  private void run(String sql, String org, Consumer<ObjectNode> reader) {
    try {
      clickhouse.forEachRow(sql, Map.of("org", org, "timezone", timezone(org)), reader);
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
      // ClickHouse appends the query, or every token that it would accept.
      String reason =
          e.getMessage()
              .substring(start)
              .replace("DB::Exception: ", "")
              .replaceFirst("(?s)\\.? ([Ii]n scope|Expected one of|\\(version).*", "")
              .replaceAll("\\s+", " ");
      Matcher line = LINE.matcher(reason);
      Matcher name = QUOTED.matcher(reason);
      throw rule.errorAt(
          line.find()
              ? Integer.parseInt(line.group(1))
              : name.find() ? lineWith(name.group(1)) : rule.queryLine(),
          reason);
    }
  }

  /** A parameter, because ClickHouse's functions take only a constant as the time zone. */
  private String timezone(String org) {
    return rule.sql().contains("{timezone:String}")
        ? clickhouse
            .query(
                "SELECT timezone FROM internal_timezones WHERE org = {org:String}",
                Map.of("org", org))
            .at("/data/0/timezone")
            .asText("UTC")
        : "UTC";
  }

  /** The first line of the query that has a word, or else its first line. */
  private int lineWith(String word) {
    List<String> lines = rule.sql().lines().toList();
    return IntStream.rangeClosed(rule.queryLine(), lines.size())
        .filter(line -> lines.get(line - 1).matches("(?!\\s*--).*\\b" + word + "\\b.*"))
        .findFirst()
        .orElse(rule.queryLine());
  }
}
