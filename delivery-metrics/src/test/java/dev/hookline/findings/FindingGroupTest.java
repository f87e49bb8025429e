package dev.hookline.findings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.findings.ShiftFindings.TestedMetric;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * Tests the grouping of findings. The clocks go back between weeks 16 and 17, so some distances are
 * an hour longer than whole weeks.
 */
class FindingGroupTest {

  private static final Subject PAYMENTS = service("payments", "finance");
  private static final Subject LEDGER = service("ledger", "finance", "audit");
  private static final Subject FINANCE = team("finance");
  private static final Subject ACME =
      new Subject(Subject.ORGANISATION, "acme", List.of(), List.of(), 0);

  private static final Finding SLOWER = leadTime(PAYMENTS, 16, "pickup");

  @Test
  void oneCauseIsOneGroupThatNamesEachSubjectOnce() {
    // The team's review shift is five weeks from the lead time shift, but only two from the
    // service's review shift.
    List<FindingGroup> groups =
        groups(
            SLOWER,
            worse(PAYMENTS, TestedMetric.FIRST_REVIEW, 19),
            leadTime(FINANCE, 17, ""),
            worse(FINANCE, TestedMetric.FIRST_REVIEW, 21),
            leadTime(ACME, 15, ""));

    assertThat(groups).extracting(FindingGroup::main).containsExactly(SLOWER);
    assertThat(groups.get(0).effects()).hasSize(4);
    assertThat(groups.get(0).effectLines())
        .containsExactly("Also slower: team finance", "Also slower: the whole organisation");
  }

  @Test
  void aPartJoinsTheLeadTimeWithinThreeWeeksIfItMovedMost() {
    assertThat(groups(SLOWER, worse(PAYMENTS, TestedMetric.FIRST_REVIEW, 13))).hasSize(1);
    assertThat(groups(SLOWER, worse(PAYMENTS, TestedMetric.FIRST_REVIEW, 12))).hasSize(2);
    assertThat(groups(SLOWER, worse(PAYMENTS, TestedMetric.FIRST_REVIEW, 20))).hasSize(2);
    assertThat(groups(SLOWER, better(PAYMENTS, TestedMetric.FIRST_REVIEW, 16))).hasSize(2);
    assertThat(groups(SLOWER, worse(LEDGER, TestedMetric.FIRST_REVIEW, 16))).hasSize(2);
    assertThat(
            groups(
                leadTime(PAYMENTS, 16, "deploy"), worse(PAYMENTS, TestedMetric.FIRST_REVIEW, 16)))
        .hasSize(2);
  }

  @Test
  void aTeamJoinsItsOwnServiceWithinFourWeeksForTheSameMetricAndDirection() {
    assertThat(groups(SLOWER, leadTime(FINANCE, 12, ""))).hasSize(1);
    assertThat(groups(SLOWER, leadTime(FINANCE, 20, ""))).hasSize(1);
    assertThat(groups(SLOWER, leadTime(FINANCE, 11, ""))).hasSize(2);
    assertThat(groups(SLOWER, leadTime(FINANCE, 21, ""))).hasSize(2);
    assertThat(groups(SLOWER, leadTime(team("audit"), 16, ""))).hasSize(2);
    assertThat(groups(SLOWER, better(FINANCE, TestedMetric.LEAD_TIME, 16))).hasSize(2);
    assertThat(groups(SLOWER, worse(FINANCE, TestedMetric.FAILURES, 16))).hasSize(2);
  }

  @Test
  void aLineSaysWhatChangedInWhichDirection() {
    List<String> lines = new ArrayList<>();
    for (TestedMetric tested :
        List.of(TestedMetric.LEAD_TIME, TestedMetric.FAILURES, TestedMetric.DEPLOYMENTS)) {
      lines.addAll(lines(worse(PAYMENTS, tested, 16), worse(FINANCE, tested, 16)));
      lines.addAll(lines(better(PAYMENTS, tested, 16), better(FINANCE, tested, 16)));
    }

    assertThat(lines)
        .map(line -> line.replaceAll("^Also (.*): team finance$", "$1"))
        .containsExactly(
            "slower",
            "faster",
            "more failures",
            "fewer failures",
            "fewer deployments",
            "more deployments");
  }

  @Test
  void twoServicesStayTwoFindingsAndEachTeamJoinsTheNearest() {
    Finding ledger = leadTime(LEDGER, 19, "");
    Finding finance = leadTime(FINANCE, 18, "");
    Finding audit = leadTime(team("audit"), 16, "");

    assertThat(groups(SLOWER, ledger, finance, audit))
        .containsExactly(
            new FindingGroup(SLOWER, List.of()), new FindingGroup(ledger, List.of(finance, audit)));
  }

  @Test
  void aTeamsLeadTimeFollowsItsPartToTheService() {
    Finding reviews = worse(PAYMENTS, TestedMetric.FIRST_REVIEW, 16);
    Finding teamLeadTime = leadTime(FINANCE, 17, "pickup");
    Finding teamReviews = worse(FINANCE, TestedMetric.FIRST_REVIEW, 17);

    assertThat(groups(teamLeadTime, teamReviews))
        .containsExactly(new FindingGroup(teamLeadTime, List.of(teamReviews)));
    assertThat(groups(teamLeadTime, teamReviews, reviews))
        .containsExactly(new FindingGroup(reviews, List.of(teamLeadTime, teamReviews)));
  }

  @Test
  void rarerDeploymentsJoinALeadTimeWhoseWaitForTheDeploymentGrew() {
    Finding slower = leadTime(PAYMENTS, 16, "deploy");

    assertThat(groups(slower, worse(PAYMENTS, TestedMetric.DEPLOYMENTS, 17))).hasSize(1);
    assertThat(groups(SLOWER, worse(PAYMENTS, TestedMetric.DEPLOYMENTS, 17))).hasSize(2);
    assertThat(groups(slower, stall(PAYMENTS, 17))).hasSize(2);
  }

  @Test
  void aFallOfTheDeploymentsIsAnEffectOfTheStall() {
    Finding stall = stall(PAYMENTS, 22);

    assertThat(
            lines(
                worse(PAYMENTS, TestedMetric.DEPLOYMENTS, 15),
                worse(FINANCE, TestedMetric.DEPLOYMENTS, 15),
                stall))
        .containsExactly("Also fewer deployments", "Also fewer deployments: team finance");
    assertThat(lines(worse(ACME, TestedMetric.DEPLOYMENTS, 22), stall))
        .containsExactly("Also fewer deployments: the whole organisation");
    assertThat(groups(worse(FINANCE, TestedMetric.DEPLOYMENTS, 17), stall)).hasSize(2);
    assertThat(groups(better(PAYMENTS, TestedMetric.DEPLOYMENTS, 22), stall)).hasSize(2);
    assertThat(groups(SLOWER, stall)).hasSize(2);
  }

  @Test
  void servicesComeFirstAndImprovementsLast() {
    Finding improvement = better(LEDGER, TestedMetric.FAILURES, 5);
    Finding team = leadTime(FINANCE, 5, "");
    Finding stall = stall(LEDGER, 22);

    assertThat(groups(improvement, team, stall, SLOWER))
        .extracting(FindingGroup::main)
        .containsExactly(SLOWER, stall, team, improvement);
  }

  @Test
  void eachFindingIsInOneGroupThatItsFiltersSelect() {
    Random random = new Random(1);
    for (int trial = 0; trial < 500; trial++) {
      List<Finding> all = new ArrayList<>(List.of(stall(LEDGER, 12 + random.nextInt(8))));
      for (Subject subject : List.of(ACME, PAYMENTS, LEDGER, FINANCE, team("audit"))) {
        for (TestedMetric tested : TestedMetric.values()) {
          String stage = tested == TestedMetric.LEAD_TIME ? "pickup" : "";
          all.add(shift(subject, tested, 12 + random.nextInt(8), random.nextInt(4) > 0, stage));
        }
      }
      List<Finding> grouped = new ArrayList<>();
      for (FindingGroup group : FindingGroup.of(all)) {
        grouped.add(group.main());
        grouped.addAll(group.effects());
        Subject main = group.main().subject();
        assertThat(group.effects())
            .allMatch(effect -> main.teams().containsAll(effect.subject().teams()))
            .allMatch(effect -> main.services().containsAll(effect.subject().services()));
      }
      assertThat(grouped).hasSameSizeAs(all).containsAll(all);
    }
  }

  private static List<FindingGroup> groups(Finding... findings) {
    return FindingGroup.of(List.of(findings));
  }

  private static List<String> lines(Finding... findings) {
    assertThat(groups(findings)).hasSize(1);
    return groups(findings).get(0).effectLines();
  }

  private static Subject service(String name, String... teams) {
    return new Subject(Subject.SERVICE, name, List.of(name), List.of(teams), 0);
  }

  private static Subject team(String name) {
    return new Subject(Subject.TEAM, name, List.of(), List.of(name), 0);
  }

  private static Finding leadTime(Subject subject, int week, String stage) {
    return shift(subject, TestedMetric.LEAD_TIME, week, /* isWorse= */ true, stage);
  }

  private static Finding worse(Subject subject, TestedMetric tested, int week) {
    return shift(subject, tested, week, /* isWorse= */ true, "");
  }

  private static Finding better(Subject subject, TestedMetric tested, int week) {
    return shift(subject, tested, week, /* isWorse= */ false, "");
  }

  private static Finding shift(
      Subject subject, TestedMetric tested, int week, boolean isWorse, String stage) {
    return new Finding(
        "shift",
        subject,
        tested.metric,
        isWorse,
        Histories.WEEKS.start(week),
        new Finding.Values(tested.measure.unit, 1.0, 6, 0.001),
        new Finding.Sentences("", stage, ""),
        new Finding.Chart(List.of(), List.of()));
  }

  private static Finding stall(Subject service, int week) {
    return new Finding(
        "stall",
        service,
        TestedMetric.DEPLOYMENTS.metric,
        /* isWorse= */ true,
        Histories.WEEKS.start(week),
        new Finding.Values(Measure.Unit.SECONDS, 1.0, 6, null),
        new Finding.Sentences("", "", ""),
        new Finding.Chart(List.of(), List.of()));
  }
}
