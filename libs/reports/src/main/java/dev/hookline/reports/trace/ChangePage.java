package dev.hookline.reports.trace;

import dev.hookline.clients.Numbers;
import dev.hookline.reports.panel.PeopleVisibility;
import dev.hookline.reports.trace.ChangeWaits.Wait;
import dev.hookline.reports.trace.TracePage.Property;
import dev.hookline.reports.trace.TracePage.Status;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** The page of a pull request or a direct commit: is it live, and where did it wait longest? */
record ChangePage(ChangeRecords records, Words words, PeopleVisibility people) {

  /** Its status, and the first half of the answer. */
  private record State(String status, String level, String clause) {}

  TracePage page() {
    ResultRow any = records.any();
    List<Wait> waits = ChangeWaits.of(records, words.now());
    Wait longest = ChangeWaits.longest(waits);
    State state = records.change().exists() ? mergedState() : unmergedState();
    return new TracePage(
        Words.changeName(any),
        any.text("title"),
        new Status(state.status, state.level),
        state.clause + waitClause(longest) + ".",
        Words.url(any),
        records.request().exists() ? "pull_request:" + any.text("id") : "",
        properties(),
        new ChangeTimeline(records, words).draw(waits, longest),
        records.incidents().isEmpty()
            ? List.of()
            : List.of(new Items(words).incidents(records.incidents(), "")));
  }

  private static String waitClause(Wait longest) {
    if (longest.seconds() == 0) {
      return "";
    }
    String duration = Numbers.duration((double) longest.seconds());
    return longest.to() == null
        ? "; it has waited longest %s, %s so far".formatted(longest.phrase(), duration)
        : "; it waited longest %s, %s".formatted(longest.phrase(), duration);
  }

  private State unmergedState() {
    ResultRow request = records.request();
    Instant closedAt = records.endedAt();
    if (closedAt != null) {
      return new State("Closed", "", "Not live: closed without a merge on " + words.time(closedAt));
    }
    if (request.is("draft")) {
      return new State("Draft", "", "Not live: it is a draft");
    }
    if (request.time("approved_at") != null) {
      return new State("Approved", "", "Not live: approved, but not merged yet");
    }
    return request.time("first_review_at") == null
        ? new State("Waiting for review", "", "Not live: open, and not reviewed yet")
        : new State("In review", "", "Not live: reviewed, but not approved yet");
  }

  private State mergedState() {
    ResultRow change = records.change();
    List<String> live = change.texts("live_services");
    List<String> pending = change.texts("pending_services");
    Instant revertedAt = change.time("reverted_at");
    String merged =
        (records.request().exists() ? "merged on " : "pushed on ")
            + words.time(change.firstTime("merged_at"));
    if (live.isEmpty()) {
      if (revertedAt != null) {
        return new State("Reverted", "bad", "Not live: reverted on " + words.time(revertedAt));
      }
      if (!records.deployments().isEmpty()) {
        return new State("Rolled back", "bad", "Not live: it was deployed, and then rolled back");
      }
      return pending.isEmpty()
          ? new State(
              "Merged",
              "",
              "Not known to be live: " + merged + ", but in no known production deployment")
          : new State(
              "Not live yet",
              "warning",
              "Not live yet: " + merged + ", but not deployed to " + Words.names(pending));
    }
    String clause =
        "Live in "
            + Words.names(live)
            + records.deployments().stream()
                .filter(one -> live.contains(one.text("service")))
                .map(one -> one.firstTime("succeeded_at", "created_at"))
                .max(Comparator.naturalOrder())
                .map(since -> " since " + words.time(since))
                .orElse("");
    List<String> withdrawn =
        records.deployments().stream()
            .map(one -> one.text("service"))
            .filter(one -> !live.contains(one))
            .toList();
    if (!pending.isEmpty() || !withdrawn.isEmpty()) {
      return new State(
          "Partly live",
          "warning",
          clause
              + (pending.isEmpty() ? "" : ", but not yet in " + Words.names(pending))
              + (withdrawn.isEmpty() ? "" : ", and no longer in " + Words.names(withdrawn)));
    }
    return revertedAt == null
        ? new State("Live", "good", clause)
        : new State(
            "Reverted",
            "bad",
            clause + ", although a revert was merged on " + words.time(revertedAt));
  }

  private List<Property> properties() {
    ResultRow any = records.any();
    ResultRow request = records.request();
    Long lead = any.number("lead_seconds");
    String assistant = any.text("assistant");
    return List.of(
        Property.of(
            "Lead time",
            lead == null ? "" : Numbers.duration((double) lead) + " to its first deployment"),
        Property.of("In the metrics", Words.counted(any)),
        Property.linking("Tickets", "issue", any.texts("issue_keys")),
        Property.of("Services", String.join(", ", any.texts("services"))),
        Property.of("Author", author()),
        Property.linking("Teams", "team", any.texts("teams")),
        Property.of(
            "AI assistance",
            !any.text("author_kind").equals("human")
                ? ""
                : assistant.isEmpty()
                    ? "None named in its commits"
                    : "Assisted by " + assistant + ", as a commit message or the description says"),
        Property.of(
            "Branch",
            // Many teams start a branch with its author, as in ada/fix-prices.
            people != PeopleVisibility.VISIBLE || request.text("head_ref").isEmpty()
                ? ""
                : request.text("head_ref") + " → " + request.text("base_ref")),
        Property.of("Size", size()),
        Property.of("Commit", Words.shortSha(any.text("sha"))));
  }

  private String author() {
    String login = people == PeopleVisibility.VISIBLE ? records.any().text("author_login") : "";
    String kind =
        switch (records.any().text("author_kind")) {
          case "bot" -> "A bot";
          case "agent" -> "A coding agent";
          default -> "";
        };
    return kind + (kind.isEmpty() || login.isEmpty() ? "" : ": ") + login;
  }

  private String size() {
    ResultRow request = records.request();
    Long files = request.number("changed_files");
    return files == null || request.number("additions") == null
        ? ""
        : "+%s −%s in %s"
            .formatted(
                request.text("additions"), request.text("deletions"), Words.count(files, "file"));
  }
}
