package dev.hookline.alerts;

import dev.hookline.config.Durations;
import dev.hookline.config.Setting;
import dev.hookline.contract.EventIdentity;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A parsed alert rule. Its file has a header of {@code -- key: value} lines, followed by one
 * SELECT; see docs/read/alert-rules.md.
 */
public final class AlertRule {
  /**
   * The largest allowed value of a rule's {@code expire} header. It must be shorter than the time
   * for which the outbox remembers sent messages, or a message could be sent twice.
   */
  private static final Duration MAX_EXPIRY = Duration.ofDays(7);

  private static final int MAX_FILE_BYTES = 64 * 1024;
  private static final Pattern FIELD = Pattern.compile("\\s*--\\s*([a-z]+):(.*)");

  /**
   * The keys of a header, of which the first four are required. Its JSON Schema comes from this.
   */
  public record Header(
      String rule,
      String to,
      String expire,
      String text,
      @Setting("false") boolean complete,
      Optional<String> org,
      @Setting("true") boolean backfill,
      Optional<String> off) {}

  private static final List<String> KEYS =
      Stream.of(Header.class.getRecordComponents()).map(RecordComponent::getName).toList();
  private static final List<String> REQUIRED = KEYS.subList(0, 4);

  private final Path file;
  private final String sql;
  private final Map<String, String> header = new HashMap<>();
  private final Map<String, Integer> lineOf = new HashMap<>();
  private int queryLine = 1;

  private AlertRule(Path file, String content) {
    this.file = file;
    sql = content.replace("\uFEFF", "").replaceFirst(";\\s*\\z", "");
    for (String line :
        sql.lines().takeWhile(text -> text.isBlank() || text.strip().startsWith("--")).toList()) {
      Matcher field = FIELD.matcher(line);
      if (field.matches()) {
        String key = field.group(1);
        lineOf.put(key, queryLine);
        require(key, KEYS.contains(key), "is unknown; use " + String.join(", ", KEYS));
        require(key, key.equals("text") || !header.containsKey(key), "is set twice; remove one");
        header.merge(key, field.group(2).strip(), (lines, next) -> lines + "\n" + next);
      }
      queryLine++;
    }
    for (String key : REQUIRED) {
      require(
          key,
          !header.getOrDefault(key, "").isEmpty(),
          "is missing; write '-- " + key + ": ...' above the SELECT");
    }
    require("rule", name().matches("[a-z0-9-]{1,64}"), "must be 1 to 64 of a-z, 0-9 and -");
    for (String key : List.of("complete", "backfill")) {
      require(key, header.getOrDefault(key, "true").matches("true|false"), "must be true or false");
    }
    require(
        "org",
        org().map(EventIdentity::isOrg).orElse(true),
        "must be the name of one organisation");
    require(
        "expire",
        header.get("expire").matches("[1-9]\\d{0,5} ?(min|h|d)")
            && expire().compareTo(MAX_EXPIRY) <= 0,
        "must be a duration from 1min to 7d, such as 30min, 6h or 2d");
    if (!sql.replaceAll("(?m)^\\s*--.*", "").contains("{org:String}")) {
      throw errorAt(
          queryLine, "a rule runs once for each organisation; add WHERE org = {org:String}");
    }
  }

  /**
   * Reads and parses a rule file.
   *
   * @throws RuleException if the file cannot be read, or its header is invalid
   */
  public static AlertRule read(Path file) {
    try {
      if (Files.size(file) > MAX_FILE_BYTES) {
        throw new RuleException(file, 1, "is over 64 KiB; move a part of the query into a view");
      }
      return new AlertRule(file, Files.readString(file));
    } catch (IOException e) {
      throw new RuleException(file, 1, "cannot be read as UTF-8 text: " + e);
    }
  }

  /** Returns the rule's name, which is part of the id of each of its messages. */
  public String name() {
    return header.get("rule");
  }

  /** Returns the name of the destination that receives the rule's messages. */
  public String destination() {
    return header.get("to");
  }

  /**
   * Returns how old a result row's {@code at} time may be for the row to trigger a message. The
   * same duration is the message's time to live.
   */
  public Duration expire() {
    return Durations.parse(header.get("expire"));
  }

  /** Returns the organisation that the rule is limited to; empty if it runs for all. */
  public Optional<String> org() {
    return Optional.ofNullable(header.get("org"));
  }

  String text() {
    return header.get("text");
  }

  /**
   * Returns whether the header has {@code complete: true}. Such a rule alerts on the absence of an
   * event, so it must not run while the data is incomplete.
   */
  public boolean needsCompleteData() {
    return "true".equals(header.get("complete"));
  }

  /** Returns whether the rule also reports what happened before it was turned on. */
  public boolean backfills() {
    return !"false".equals(header.get("backfill"));
  }

  /**
   * Returns the instructions for turning on an optional rule, from its {@code off} header. The
   * destination of such a rule need not exist.
   */
  public Optional<String> offHint() {
    return Optional.ofNullable(header.get("off"));
  }

  /**
   * Returns the query including its header, so that the line numbers in ClickHouse's errors match
   * the file.
   */
  public String sql() {
    return sql;
  }

  int queryLine() {
    return queryLine;
  }

  /**
   * Throws a {@link RuleException} unless the condition holds. The error points to the line of the
   * given header key.
   */
  public void require(String key, boolean condition, String problem) {
    if (!condition) {
      throw errorAt(lineOf.getOrDefault(key, queryLine), "'" + key + "' " + problem);
    }
  }

  RuleException errorAt(int line, String problem) {
    return new RuleException(file, line, problem);
  }
}
