package dev.hookline.reports.search;

import dev.hookline.reports.search.SearchResult.Live;
import dev.hookline.reports.trace.LongestWait;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Says where a change is, and where it waited longest. */
final class ChangeStatus {

  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm z", Locale.ENGLISH);
  private static final int MAX_NAMED_SERVICES = 5;

  private record State(String name, @Nullable String since, String summary) {}

  private final SearchRow change;
  private final SearchRow delivery;
  private final ZoneId zone;
  private final List<SearchRow> deployments;
  private final List<Live> live;
  private final List<String> pending;

  /**
   * Takes the rows about one change.
   *
   * @param change of a pull request or a direct commit
   * @param delivery of {@code fact_changes}; missing unless it is merged
   * @param deployments by deployment_key
   */
  ChangeStatus(
      SearchRow change, SearchRow delivery, Map<String, SearchRow> deployments, ZoneId zone) {
    this.change = change;
    this.delivery = delivery;
    this.zone = zone;
    this.pending = delivery.texts("pending_services");
    this.deployments =
        delivery.texts("deployment_keys").stream()
            .map(deployments::get)
            .filter(row -> row != null && row.has("succeeded_at"))
            .sorted(
                Comparator.comparing((SearchRow row) -> row.time("succeeded_at"))
                    .thenComparing(row -> row.text("service")))
            .toList();
    this.live =
        this.deployments.stream()
            .filter(row -> delivery.texts("live_services").contains(row.text("service")))
            .map(
                row ->
                    new Live(
                        row.text("service"), row.text("succeeded_at"), row.text("deployment_key")))
            .toList();
  }

  SearchResult.Change at(Instant now) {
    State state = change.has("merged_at") ? afterMerge() : beforeMerge();
    return new SearchResult.Change(
        change.text("change_key"),
        nameOf(change.text("change_key")),
        change.text("title"),
        change.text("url"),
        change.texts("issue_keys"),
        state.name(),
        state.since(),
        state.summary(),
        live,
        pending,
        delivery.textOrNull("reverted_by"),
        longestWait(now));
  }

  private State beforeMerge() {
    if (change.text("state").equals("closed")) {
      String closed = change.textOrNull("closed_at");
      return new State(
          "closed",
          closed,
          "closed without a merge" + (closed == null ? "" : " on " + format(closed)));
    } else if (change.isTrue("draft")) {
      return since("created_at", "draft", "a draft, opened on %s");
    } else if (change.has("approved_at")) {
      return since("approved_at", "approved", "approved on %s, not yet merged");
    } else if (change.has("first_review_at")) {
      return since("first_review_at", "in review", "in review since %s");
    }
    return since(
        change.has("ready_at") ? "ready_at" : "created_at",
        "waiting for review",
        "waiting for review since %s");
  }

  private State since(String column, String name, String summary) {
    return new State(name, change.text(column), summary.replace("%s", format(change.text(column))));
  }

  private State afterMerge() {
    if (delivery.has("reverted_at")) {
      String at = delivery.text("reverted_at");
      String by = "reverted by " + nameOf(delivery.text("reverted_by")) + " on " + format(at);
      return new State("reverted", at, by + (live.isEmpty() ? "" : ", but still " + liveIn()));
    }
    List<String> gaps = new ArrayList<>();
    List<String> rolledBack =
        deployments.stream()
            .map(row -> row.text("service"))
            .filter(service -> !delivery.texts("live_services").contains(service))
            .toList();
    if (!rolledBack.isEmpty()) {
      gaps.add("rolled back in " + list(rolledBack));
    }
    if (!pending.isEmpty()) {
      gaps.add("not yet live in " + list(pending));
    }
    String missing = String.join("; ", gaps);
    if (!live.isEmpty()) {
      return gaps.isEmpty()
          ? new State("live", live.get(0).since(), liveIn())
          : new State("partly live", live.get(0).since(), liveIn() + "; " + missing);
    } else if (!rolledBack.isEmpty()) {
      return new State(
          "rolled back",
          null,
          "deployed on " + format(deployments.get(0).text("succeeded_at")) + ", then " + missing);
    }
    String merged = change.text("merged_at");
    String landed = (change.has("number") ? "merged on " : "pushed on ") + format(merged);
    String reason = delivery.text("why_not");
    boolean isTelling = !List.of("", "bot", "not deployed yet").contains(reason);
    String unknown = "; no deployment of it is known" + (isTelling ? " (" + reason + ")" : "");
    return new State("merged", merged, landed + (gaps.isEmpty() ? unknown : ", " + missing));
  }

  private @Nullable LongestWait longestWait(Instant now) {
    return LongestWait.of(
        change.json(), pending, deployments.stream().map(SearchRow::json).toList(), now);
  }

  private String liveIn() {
    return "live in "
        + list(live.stream().map(one -> one.service() + " since " + format(one.since())).toList())
        + (delivery.text("link_method").equals("time")
            ? " (judged by time, because a commit is unknown)"
            : "");
  }

  private static String list(List<String> services) {
    int more = services.size() - MAX_NAMED_SERVICES;
    return services.stream().limit(MAX_NAMED_SERVICES).collect(Collectors.joining(", "))
        + (more > 0 ? " and " + more + " more" : "");
  }

  /** A key ends with the number of a pull request, or the hash of a commit. */
  private String nameOf(String key) {
    String id = key.substring(key.lastIndexOf(':') + 1);
    return change.text("repo_name")
        + (id.matches("\\d{1,18}") ? "#" + id : "@" + id.substring(0, Math.min(7, id.length())));
  }

  private String format(String time) {
    return MINUTE.format(Instant.parse(time).atZone(zone));
  }
}
