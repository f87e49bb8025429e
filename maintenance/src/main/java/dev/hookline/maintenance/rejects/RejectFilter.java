package dev.hookline.maintenance.rejects;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.RejectReason;
import dev.hookline.contract.Topics;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects rejects. All conditions must hold.
 *
 * @param ids the ids of the rejects to select, whatever their state; if empty, the open rejects are
 *     selected
 * @param reason the reason as it is stored, such as {@code malformed_body}
 * @param org the organisation's name
 * @param limit the maximum number of rows
 */
public record RejectFilter(
    List<String> ids, Optional<String> reason, Optional<String> org, int limit) {

  /** The maximum number of rejects that one command handles. */
  public static final int MAX_LIMIT = 10_000;

  /**
   * The {@code FROM} target and the clauses that select the rejects. They are sorted by offset,
   * because a replay in that order keeps the first of two duplicates, as the job would.
   */
  private static final String SELECTED =
      """
      v_rejected_events
      WHERE topic = {topic:String} AND ({reason:String} = '' OR reason = {reason:String})
          AND ({org:String} = '' OR org = {org:String})
          AND if(empty({ids:Array(String)}), state = 'open',
              has({ids:Array(String)}, concat(kafka_partition, '/', kafka_offset, extract(topic_id, '@.*'))))
      ORDER BY kafka_offset, kafka_partition, reason LIMIT {limit:UInt32}""";

  private static final Pattern ID =
      Pattern.compile("(0|[1-9]\\d{0,8})/(0|[1-9]\\d{0,17})(@[0-9a-f]{8})?");
  private static final List<String> REASONS =
      Stream.of(RejectReason.values()).map(RejectReason::wireName).toList();

  /**
   * Validates the ids, the reason, the organisation and the limit.
   *
   * @throws HooklineException if a value is invalid; the message names its command-line option
   */
  public RejectFilter {
    for (String id : ids) {
      require(ID.matcher(id).matches(), "ID must be partition/offset, such as 3/17", id);
    }
    reason.ifPresent(
        name -> require(REASONS.contains(name), "--reason must be one of " + REASONS, name));
    org.ifPresent(
        name ->
            require(EventIdentity.isOrg(name), "--org must be 1 to 64 of a-z, 0-9, _ and -", name));
    int min = Math.max(1, ids.size());
    require(
        limit >= min && limit <= MAX_LIMIT, "--limit must be " + min + " to " + MAX_LIMIT, limit);
  }

  public static RejectFilter of(String id) {
    return new RejectFilter(List.of(id), Optional.empty(), Optional.empty(), 1);
  }

  /** Selects the rejects with these ids. There must be at least one id. */
  static RejectFilter ofAll(List<String> ids) {
    return new RejectFilter(ids, Optional.empty(), Optional.empty(), MAX_LIMIT);
  }

  private static void require(boolean condition, String rule, Object value) {
    if (!condition) {
      throw HooklineException.error(rule + "; got '" + value + "'");
    }
  }

  /** Replaces <code>${selected}</code> in a statement by this selection, and binds its values. */
  Sql bindTo(String statement) {
    return Sql.of(statement)
        .with("selected", SELECTED)
        .bind("topic", Topics.WEBHOOK_EVENTS)
        .bind("ids", ids)
        .bind("reason", reason.orElse(""))
        .bind("org", org.orElse(""))
        .bind("limit", limit);
  }
}
