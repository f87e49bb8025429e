package dev.hookline.reports.setup;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.panels.Cell;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.setup.Assumption.Meaning;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Lists the accounts whose reviews do not count: bots, coding agents and outsiders. */
final class ReviewerAssumptions {
  private static final String NOUN = "review";

  /**
   * The team name in the edit that makes an outsider's reviews count. The name is arbitrary,
   * because a member of any team is no longer an outsider.
   */
  private static final String TEAM = "colleagues";

  /**
   * Counts the ignored reviews by account. If people are hidden, all accounts that are ignored for
   * the same reason are grouped into one row.
   */
  private static final String ACCOUNTS =
      """
      WITH arrayMap(name -> lowerUTF8(name), [concat(source, ':', reviewer_id), concat(source, ':', login), login]) AS names
      SELECT reason, hasAny({listed:Array(String)}, names) AS is_listed,
             reason = 'bot' AND NOT is_listed AND NOT is_marked_as_bot AS has_bot_suffix,
             if({shows_people:Bool}, concat(source, ':', if(login = '', reviewer_id, login)), '') AS account,
             any(names) AS account_names, uniqExact(source, reviewer_id) AS accounts,
             count() AS reviews, countIf(state = 'approved') AS approvals
      FROM internal_ignored_reviews(org = {org:String}, `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
      GROUP BY reason, is_listed, has_bot_suffix, account ORDER BY reviews DESC, account LIMIT {limit:UInt32}
      """;

  private final AssumptionSource source;
  private final PeopleVisibility people;

  ReviewerAssumptions(AssumptionSource source, PeopleVisibility people) {
    this.source = source;
    this.people = people;
  }

  AssumptionList read() {
    List<String> listed =
        Stream.concat(source.catalog().bots().stream(), source.catalog().agents().stream())
            .toList();
    Sql query = source.bind(ACCOUNTS).bind("listed", listed);
    return source.list(
        "reviewers",
        "Accounts whose reviews do not count",
        "Review times count only the reviews and comments of humans who belong to the project."
            + AssumptionList.accountsHint(people),
        query.bind("shows_people", people == PeopleVisibility.VISIBLE),
        this::assumption);
  }

  private Assumption assumption(ResultRow row) {
    if (people == PeopleVisibility.HIDDEN) {
      String accounts = Cell.count(row.number("accounts"), "account");
      return Assumption.of(accounts, row.number("reviews"), NOUN, meaning(row), List.of());
    }
    return Assumption.of(
        row.text("account"), row.number("reviews"), NOUN, meaning(row), edits(row));
  }

  /**
   * Explains why an account's reviews are ignored. An outsider is flagged for the user to check
   * only if they have approved a pull request. Strangers often comment on a public repository, but
   * an approval suggests a colleague.
   */
  private static Meaning meaning(ResultRow row) {
    if (row.isTrue("has_bot_suffix")) {
      return new Meaning("A bot, because of its login.", DecidedBy.DEFAULT, false);
    }
    DecidedBy decidedBy = row.isTrue("is_listed") ? DecidedBy.CATALOG : DecidedBy.PROVIDER;
    return switch (row.text("reason")) {
      case "bot" -> new Meaning("A bot.", decidedBy, false);
      case "agent" ->
          new Meaning(
              "A coding agent.", row.isTrue("is_listed") ? decidedBy : DecidedBy.DEFAULT, false);
      default ->
          new Meaning(
              "An outsider: the provider reports no association with the repository, and the account is in no team.",
              decidedBy,
              row.number("approvals") > 0);
    };
  }

  private List<CatalogEdit> edits(ResultRow row) {
    String effect = "Count its reviews";
    if (row.text("reason").equals("outsider")) {
      return List.of(source.editor().prepend(effect, "teams", TEAM, row.text("account")));
    }
    if (row.isTrue("has_bot_suffix")) {
      String account = row.text("account");
      String person = account.substring(account.indexOf(':') + 1);
      return List.of(source.editor().prepend(effect, "people", person, account));
    }
    if (!row.isTrue("is_listed")) {
      return List.of();
    }
    String key = row.text("reason").equals("bot") ? "bots" : "agents";
    ArrayNode remaining = JsonNodeFactory.instance.arrayNode();
    source
        .applied()
        .json()
        .path(key)
        .valueStream()
        .filter(
            entry -> !row.texts("account_names").contains(entry.asText().toLowerCase(Locale.ROOT)))
        .forEach(remaining::add);
    return List.of(source.editor().set(effect, key, remaining));
  }
}
