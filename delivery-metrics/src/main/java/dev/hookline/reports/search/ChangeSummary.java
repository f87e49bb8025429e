package dev.hookline.reports.search;

import dev.hookline.panels.ResultRow;
import dev.hookline.reports.search.SearchResult.Live;
import dev.hookline.reports.trace.ChangeStatus;
import dev.hookline.reports.trace.LongestWait;
import dev.hookline.reports.trace.Wording;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Converts the status of a change into a search result with a one-line summary. */
record ChangeSummary(ChangeStatus status, ZoneId zone) {
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm z", Locale.ENGLISH);

  /**
   * The values of {@code why_not} that the summary leaves out, because they do not explain why a
   * change is not deployed.
   */
  private static final Set<String> UNINFORMATIVE_REASONS = Set.of("", "bot", "not deployed yet");

  SearchResult.Change toResult(Instant now) {
    ResultRow row = status.row();
    return new SearchResult.Change(
        row.text("change_key"),
        Wording.changeName(row),
        row.text("title"),
        row.text("url"),
        row.texts("issue_keys"),
        status.state(),
        since(),
        summary() + (status.guess() == null ? "" : " (its deployment is a guess)"),
        status.guess(),
        status.isProbablyLive(),
        live(),
        status.pendingServices(),
        row.textOrNull("reverted_by"),
        LongestWait.of(status, now));
  }

  /** Returns when the change entered its current state, or null if that is unknown. */
  private @Nullable String since() {
    ResultRow row = status.row();
    return switch (status.state()) {
      case DRAFT -> row.text("created_at");
      case WAITING_FOR_REVIEW -> row.text(row.has("ready_at") ? "ready_at" : "created_at");
      case IN_REVIEW -> row.text("first_review_at");
      case APPROVED -> row.text("approved_at");
      case CLOSED -> row.textOrNull("closed_at");
      case MERGED -> row.text("merged_at");
      case LIVE, PARTLY_LIVE -> live().stream().map(Live::since).findFirst().orElse(null);
      case ROLLED_BACK -> null;
      case REVERTED -> row.text("reverted_at");
    };
  }

  private String summary() {
    String since = since() == null ? "" : format(since());
    return switch (status.state()) {
      case DRAFT -> "a draft, opened on " + since;
      case WAITING_FOR_REVIEW ->
          (status.mayHaveUnseenReviews() ? "open since " : "waiting for the first review since ")
              + since;
      case IN_REVIEW -> "in review since " + since;
      case APPROVED -> "approved on " + since + ", not yet merged";
      case CLOSED -> "closed without a merge" + (since.isEmpty() ? "" : " on " + since);
      case MERGED -> status.mergeVerb() + " on " + since + whyNotDeployed();
      case LIVE -> liveIn();
      case PARTLY_LIVE -> liveIn() + "; " + missingIn();
      case ROLLED_BACK ->
          "deployed on "
              + format(status.deployments().get(0).text("live_at"))
              + ", then "
              + missingIn();
      case REVERTED ->
          "reverted by "
              + revertName()
              + " on "
              + since
              + (live().isEmpty() ? "" : ", but still " + liveIn());
    };
  }

  private List<Live> live() {
    return status.liveDeployments().stream()
        .map(row -> new Live(row.text("service"), row.text("live_at"), row.text("deployment_key")))
        .toList();
  }

  private String liveIn() {
    List<String> services =
        live().stream().map(live -> live.service() + " since " + format(live.since())).toList();
    return "live in " + Wording.firstFew(services);
  }

  private String missingIn() {
    StringJoiner clauses = new StringJoiner("; ");
    if (!status.rolledBackServices().isEmpty()) {
      clauses.add("rolled back in " + Wording.firstFew(status.rolledBackServices()));
    }
    if (!status.pendingServices().isEmpty()) {
      clauses.add("not yet live in " + Wording.firstFew(status.pendingServices()));
    }
    return clauses.toString();
  }

  private String whyNotDeployed() {
    if (!status.pendingServices().isEmpty()) {
      return ", " + missingIn();
    }
    String reason = status.row().text("why_not");
    return "; no deployment of it is known"
        + (UNINFORMATIVE_REASONS.contains(reason) ? "" : " (" + reason + ")");
  }

  /**
   * Returns the name of the reverting change, such as acme/shop#12. It is derived from that
   * change's key, which ends with a pull request's number or a commit SHA.
   */
  private String revertName() {
    String key = status.row().text("reverted_by");
    String id = key.substring(key.lastIndexOf(':') + 1);
    return status.row().text("repo_name")
        + (id.matches("\\d{1,18}") ? "#" + id : "@" + Wording.shortSha(id));
  }

  private String format(String time) {
    return MINUTE.format(Instant.parse(time).atZone(zone));
  }
}
