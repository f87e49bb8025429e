package dev.hookline.worker.rule;

import dev.hookline.alerts.RuleQuery;
import dev.hookline.clients.changes.FeedPosition;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What the result of a rule depends on. A rule is not run again while its inputs are equal.
 *
 * @param tableVersions of the tables that the rule reads
 * @param clockTick stands for {@code now()}, and for any source that has no parts
 */
record RuleInputs(Map<String, Long> tableVersions, long clockTick) {

  private static final long MAX_TICK_SECONDS = 60;

  /** A cause that only the clock reveals must be found long before it expires. */
  private static final long MIN_TICKS_BEFORE_EXPIRY = 12;

  /** Returns the inputs as of a position, which must be read before the rule runs. */
  static RuleInputs of(RuleQuery query, FeedPosition position, Instant until) {
    Map<String, Long> versions =
        position.tables().stream()
            .filter(query::mayRead)
            .collect(Collectors.toMap(table -> table, position::version));
    long tickSeconds =
        Math.min(MAX_TICK_SECONDS, query.rule().expire().toSeconds() / MIN_TICKS_BEFORE_EXPIRY);
    return new RuleInputs(versions, until.getEpochSecond() / tickSeconds);
  }
}
