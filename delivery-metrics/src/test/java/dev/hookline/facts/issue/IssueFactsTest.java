package dev.hookline.facts.issue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.TestCatalogs;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.row.IssueFact;
import dev.hookline.facts.row.IssueTransitionFact;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.Origin;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each issue is created at second 0. */
class IssueFactsTest {

  private static final Origin ORIGIN = new Origin("acme", "jira", "e", 1);
  private static final Catalog CATALOG =
      TestCatalogs.parse("issues: {dropped: [Not Required, '!Declined'], bugs: [Defect, '*/bug']}");

  @Test
  void anIssueIsResolvedWhenItLastBecameDone() {
    IssueFacts facts =
        IssueFacts.compute(
            CATALOG,
            "SHOP",
            List.of(issue("SHOP-1", "done", "completed")),
            List.of(
                change(100, "status", "3", "4", "done"),
                change(70, "status", "2", "3", "done"),
                change(10, "status", "1", "2", "indeterminate"),
                change(50, "status", "3", "2", "indeterminate"),
                change(20, "status", "2", "3", "done")));

    assertThat(facts.issues())
        .extracting(IssueFact::issueKey, IssueFact::leadSeconds, IssueFact::reopenCount)
        .containsExactly(tuple("SHOP-1", 70L, 1L));
    assertThat(facts.transitions())
        .extracting(IssueTransitionFact::fromCategory, IssueTransitionFact::staySeconds)
        .containsExactly(
            tuple(null, null),
            tuple("indeterminate", 10L),
            tuple("done", 30L),
            tuple("indeterminate", 20L),
            tuple("done", 30L));
  }

  @Test
  void aStatusOfUnknownCategoryIsDoneWhileTheIssueHasAResolution() {
    List<IssueTransition> changes =
        List.of(
            change(10, "resolution", "", "1", ""),
            change(20, "resolution", "1", "", ""),
            change(30, "resolution", "", "1", ""));

    assertThat(
            IssueFacts.compute(CATALOG, "SHOP", List.of(issue("SHOP-1", "", "completed")), changes)
                .issues())
        .extracting(IssueFact::category, IssueFact::leadSeconds, IssueFact::reopenCount)
        .containsExactly(tuple("done", 30L, 1L));
    assertThat(
            IssueFacts.compute(
                    CATALOG, "SHOP", List.of(issue("SHOP-1", "", "")), changes.subList(0, 2))
                .issues())
        .extracting(IssueFact::category, IssueFact::leadSeconds)
        .containsExactly(tuple("", null));
  }

  @Test
  void anAbandonedIssueSaysWhyItHasNoLeadTime() {
    Issue issue = issue("#1", "done", "not_planned");
    IssueFacts facts =
        IssueFacts.compute(
            CATALOG, "acme/shop", List.of(issue), List.of(IssueTransition.closed(issue, at(9))));

    assertThat(facts.issues())
        .extracting(
            IssueFact::issueKey, IssueFact::resolvedAt, IssueFact::leadSeconds, IssueFact::whyNot)
        .containsExactly(tuple("acme/shop#1", at(9), null, "closed as not planned"));
    assertThat(facts.transitions())
        .extracting(IssueTransitionFact::fromCategory, IssueTransitionFact::staySeconds)
        .containsExactly(tuple("new", 9L));
  }

  @Test
  void aStayThatBeganWithAMissedMoveHasNoLength() {
    List<IssueTransition> seen =
        List.of(
            change(0, IssueTransition.INITIAL_STATUS, "", "1", "new"),
            change(10, "status", "1", "2", "indeterminate"),
            change(50, "status", "3", "4", "done"));

    assertThat(
            IssueFacts.compute(CATALOG, "SHOP", List.of(issue("SHOP-1", "done", "")), seen)
                .transitions())
        .extracting(IssueTransitionFact::staySeconds, IssueTransitionFact::fromSeconds)
        .containsExactly(tuple(10L, 10L), tuple(null, 0L));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the resolution was kept through a reopening, 10 20 30 40,    20, 40",
    "closing set the resolution again,            10 20 30 40 50, 50, 40",
    "the closing that set it again was lost,      10 20 30 40,    50, 40",
    "the last change to done was lost,            10 20 30,       40, 40",
    "only the closing was seen,                   50,             40, 40",
    "the status before the last one is unknown,   20 40,          40, 40",
  })
  void theProvidersDateHoldsOnlyIfTheChangeToDoneWasNotSeen(
      String story, String seenSeconds, long reportedSecond, long resolvedSecond) {
    List<IssueTransition> seen =
        Stream.of(
                change(10, "status", "new", "building", "indeterminate"),
                change(20, "status", "building", "live", "done"),
                change(30, "status", "live", "building", "indeterminate"),
                change(40, "status", "building", "live", "done"),
                change(50, "status", "live", "closed", "done"))
            .filter(change -> seenSeconds.contains(Long.toString(change.at().getEpochSecond())))
            .toList();
    Issue issue = issue("SHOP-1", "Live", "done", "completed", "Done", at(reportedSecond));

    assertThat(IssueFacts.compute(CATALOG, "SHOP", List.of(issue), seen).issues())
        .extracting(IssueFact::resolvedAt)
        .as(story)
        .containsExactly(at(resolvedSecond));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      value = {
        "Closed,    done,          Not required, , closed as not planned",
        "Closed,    done,          Won't Do,     , closed as not planned",
        "Closed,    done,          Won’t Fix,    , closed as not planned",
        "Cancelled, done,          Done,         , closed as not planned",
        "Closed,    done,          Declined,    9,",
        "Declined,  done,          Obsolete,     , closed as not planned",
        "Closed,    done,          Cannot Reproduce, , closed as not planned",
        // A reopened issue that kept its resolution is open, also in a status with such a name.
        "Rejected,  indeterminate, Obsolete,     ,",
      })
  void theCatalogSaysWhichResolutionsAndStatusesDropAnIssue(
      String status, String category, String resolution, Long leadSeconds, String whyNot) {
    Issue issue = issue("SHOP-1", status, category, "completed", resolution, at(9));

    assertThat(IssueFacts.compute(CATALOG, "SHOP", List.of(issue), List.of()).issues())
        .extracting(IssueFact::leadSeconds, IssueFact::whyNot)
        .containsExactly(tuple(leadSeconds, whyNot));
  }

  @ParameterizedTest
  @CsvSource({
    "Bug, ui, true",
    "defect, ui, true",
    "'', kind/bug, true",
    "Story, debug, false",
    "'', 'Type: Bug', true",
    "'', a/b::defect, true",
    "'', bug/fixed, false",
    "x:bug, ui, false"
  })
  void theCatalogSaysWhichTypesAndLabelsAreBugs(String type, String label, boolean isBug) {
    Issue issue =
        new Issue(
            ORIGIN,
            1,
            2,
            "SHOP-1",
            "",
            type,
            false,
            "",
            "Open",
            "new",
            "",
            List.of(label),
            "",
            at(0),
            null,
            null,
            "",
            false,
            "",
            "",
            List.of(),
            "",
            "",
            null);

    assertThat(IssueFacts.compute(CATALOG, "SHOP", List.of(issue), List.of()).issues())
        .extracting(IssueFact::isBug)
        .containsExactly(isBug);
  }

  /**
   * Each move is "second from to", and from 0 is the creation. The statuses 2 and 3 are in
   * progress, and 4 is done.
   */
  @ParameterizedTest
  @CsvSource({
    "10 1 2; 20 2 1; 50 1 2; 55 2 3; 70 3 4, 30",
    "0 0 1; 10 1 2; 20 2 4; 50 4 2; 55 2 4, 15",
    "10 2 3; 20 3 4,",
    "50 4 2; 55 2 4,",
    "0 0 1; 10 2 3; 20 3 4,",
    "10 1 4,",
    "10 1 2; 20 2 1,",
    "20 2 1; 50 1 2; 55 2 4,",
    "10 1 2; 50 1 2; 55 2 4,"
  })
  void theCycleTimeAddsUpTheStaysInProgressIfAllWereSeen(String moves, Long cycleSeconds) {
    List<String> categories = List.of("", "new", "indeterminate", "indeterminate", "done");
    List<IssueTransition> transitions =
        Stream.of(moves.split("; ", -1))
            .map(move -> move.split(" ", -1))
            .map(
                move ->
                    change(
                        Long.parseLong(move[0]),
                        move[1].equals("0") ? IssueTransition.INITIAL_STATUS : "status",
                        move[1].equals("0") ? "" : move[1],
                        move[2],
                        categories.get(Integer.parseInt(move[2]))))
            .toList();
    Issue issue = issue("SHOP-1", transitions.get(transitions.size() - 1).toCategory(), "");

    assertThat(IssueFacts.compute(CATALOG, "SHOP", List.of(issue), transitions).issues())
        .extracting(IssueFact::cycleSeconds)
        .containsExactly(cycleSeconds);
  }

  private static Issue issue(String key, String category, String closeReason) {
    return issue(key, "Status", category, closeReason, "", null);
  }

  private static Issue issue(
      String key,
      String status,
      String category,
      String closeReason,
      String resolution,
      @Nullable Instant resolvedAt) {
    return new Issue(
        ORIGIN,
        1,
        2,
        key,
        "Title",
        "",
        false,
        "",
        status,
        category,
        closeReason,
        List.of(),
        "",
        at(0),
        null,
        resolvedAt,
        "",
        false,
        "",
        resolution,
        List.of(),
        "",
        "",
        null);
  }

  private static IssueTransition change(
      long second, String field, String from, String to, String category) {
    return new IssueTransition(ORIGIN, 2, 1, at(second), field, from, to, from, to, category);
  }

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }
}
