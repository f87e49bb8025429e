package dev.hookline.reports.trace;

import dev.hookline.clients.Numbers;
import dev.hookline.panels.Cell;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.trace.ChangeWaits.Wait;
import dev.hookline.reports.trace.TracePage.Property;
import dev.hookline.reports.trace.TracePage.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Builds the page of a pull request or a direct commit, which shows whether the change is live and
 * where it waited longest.
 */
record ChangePage(ChangeRecords records, Wording wording, PeopleVisibility people) {

  TracePage page() {
    ChangeStatus status = records.status();
    ResultRow row = status.row();
    List<Wait> waits = ChangeWaits.of(status, wording.now());
    Wait longest = ChangeWaits.longest(waits);
    // "Partly live" takes precedence over "reverted", so that the page says where the change is
    // missing.
    ChangeState state = status.isPartlyLive() ? ChangeState.PARTLY_LIVE : status.state();
    String guess = status.guess() == null ? "" : " Its deployment is a guess. " + status.guess();
    return new TracePage(
        Wording.changeName(row),
        row.text("title"),
        tag(state, status),
        stateClause(state, status) + waitClause(longest) + "." + guess,
        Wording.url(row),
        status.pullRequest().exists() ? "pull_request:" + row.text("id") : "",
        properties(row, status.pullRequest()),
        new ChangeTimeline(records, wording).draw(waits, longest),
        records.incidents().isEmpty()
            ? List.of()
            : List.of(new ListItemFactory(wording).incidents(records.incidents(), "")),
        /* corrections= */ List.of());
  }

  static Status tag(ChangeState state, ChangeStatus status) {
    if (state == ChangeState.MERGED && status.pendingServices().isEmpty()) {
      return new Status("Merged", "");
    }
    return status.isProbablyLive() ? new Status("Probably live", "") : state.tag();
  }

  private static String waitClause(@Nullable Wait longest) {
    if (longest == null) {
      return "";
    }
    String working = longest.workingTime().isEmpty() ? "" : " (" + longest.workingTime() + ")";
    String duration = Numbers.duration((double) longest.seconds()) + working;
    return longest.to() == null
        ? "; it has waited longest %s, %s so far".formatted(longest.phrase(), duration)
        : "; it waited longest %s, %s".formatted(longest.phrase(), duration);
  }

  private String stateClause(ChangeState state, ChangeStatus status) {
    return switch (state) {
      case DRAFT -> "Not live: it is a draft";
      case WAITING_FOR_REVIEW ->
          status.mayHaveUnseenReviews()
              ? "Not live: open, and its earlier reviews are not known"
              : "Not live: open, and not reviewed yet";
      case IN_REVIEW -> "Not live: reviewed, but not approved yet";
      case APPROVED -> "Not live: approved, but not merged yet";
      case CLOSED -> "Not live: closed without a merge on " + wording.time(status.endedAt());
      case MERGED -> mergedClause(status);
      case PARTLY_LIVE ->
          liveClause(status)
              + listIfAny(", but not yet in ", status.pendingServices())
              + listIfAny(", and no longer in ", status.rolledBackServices());
      case LIVE -> liveClause(status);
      case ROLLED_BACK -> "Not live: it was deployed, and then rolled back";
      case REVERTED -> {
        String time = wording.time(status.change().time("reverted_at"));
        yield status.liveServices().isEmpty()
            ? "Not live: reverted on " + time
            : liveClause(status) + ", although a revert was merged on " + time;
      }
    };
  }

  private String mergedClause(ChangeStatus status) {
    String merged = status.mergeVerb() + " on " + wording.time(status.change().time("merged_at"));
    return status.pendingServices().isEmpty()
        ? "Not known to be live: " + merged + ", but in no known production deployment"
        : "Not live yet: " + merged + listIfAny(", but not deployed to ", status.pendingServices());
  }

  private String liveClause(ChangeStatus status) {
    return (status.isProbablyLive() ? "Probably live in " : "Live in ")
        + Wording.names(status.liveServices())
        + wording.since(status.liveDeployments().stream());
  }

  private static String listIfAny(String prefix, List<String> services) {
    return services.isEmpty() ? "" : prefix + Wording.names(services);
  }

  private List<Property> properties(ResultRow row, ResultRow pullRequest) {
    String leadTime = Numbers.duration((double) row.number("lead_seconds"));
    return List.of(
        Property.of(
            "Lead time", row.has("lead_seconds") ? leadTime + " to its first deployment" : ""),
        Property.of("In the metrics", Wording.counted(row)),
        Property.linking("Tickets", "issue", row.texts("issue_keys")),
        Property.of("Services", String.join(", ", row.texts("services"))),
        Property.of("Author", author(row)),
        Property.linking("Teams", "team", row.texts("teams")),
        Property.of("AI assistance", assistance(row)),
        Property.of(
            "Branch",
            // The branch is personal data, because its name often includes the author, as in
            // ada/fix-prices.
            people != PeopleVisibility.VISIBLE || pullRequest.text("head_ref").isEmpty()
                ? ""
                : pullRequest.text("head_ref") + " → " + pullRequest.text("base_ref")),
        Property.of("Size", size(pullRequest)),
        Property.of("Commit", Wording.shortSha(row.text("sha"))));
  }

  private static String assistance(ResultRow row) {
    if (!row.text("author_kind").equals("human")) {
      return "";
    }
    return row.text("assistant").isEmpty()
        ? "None named in its commits"
        : "Assisted by " + row.text("assistant") + ", as a commit message or the description says";
  }

  private String author(ResultRow row) {
    String login = people == PeopleVisibility.VISIBLE ? row.text("author_login") : "";
    String kind =
        switch (row.text("author_kind")) {
          case "bot" -> "A bot";
          case "agent" -> "A coding agent";
          default -> "";
        };
    return kind + (kind.isEmpty() || login.isEmpty() ? "" : ": ") + login;
  }

  private static String size(ResultRow pullRequest) {
    String files = Cell.count(pullRequest.number("changed_files"), "file");
    return pullRequest.has("changed_files") && pullRequest.has("additions")
        ? "+%s −%s in %s"
            .formatted(pullRequest.text("additions"), pullRequest.text("deletions"), files)
        : "";
  }
}
