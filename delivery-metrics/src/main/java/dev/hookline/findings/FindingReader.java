package dev.hookline.findings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Queries the data from which the findings of one organisation are computed. */
final class FindingReader {

  /** The number of weeks by which a CI job is judged: the current week and the four before it. */
  private static final int JOB_WEEKS = 5;

  private static final int JOB_CHART_WEEKS = 10;

  private static final Sql OWNERS =
      Sql.of(
          "SELECT DISTINCT service, team FROM v_services WHERE org = {org:String} AND team <> ''");

  private final ClickHouseClient clickhouse;
  private final Weeks weeks;
  private final Map<String, String> teamOfService = new HashMap<>();

  FindingReader(ClickHouseClient clickhouse, Weeks weeks) {
    this.clickhouse = clickhouse;
    this.weeks = weeks;
    record Owner(String service, String team) {}
    clickhouse.forEach(
        OWNERS.bind("org", weeks.org()),
        Owner.class,
        row -> teamOfService.put(row.service(), row.team()));
  }

  /**
   * Returns the weekly series of each service and team. The organisation as a whole is included
   * only if it has at least two services.
   */
  List<SubjectHistory> histories() {
    Map<Subject, Map<Measure, Series>> subjects =
        new TreeMap<>(Comparator.comparing(Subject::kind).thenComparing(Subject::name));
    clickhouse.forEachRow(
        weeks.query("series.sql", 0),
        row ->
            subjects
                .computeIfAbsent(
                    subject(row.get("subject_kind").asText(), row.get("name").asText()),
                    subject -> new EnumMap<>(Measure.class))
                .computeIfAbsent(Measure.valueOf(row.get("measure").asText()), Series::empty)
                .weeks()
                .set(
                    row.get("week").asInt(),
                    row.get("items").valueStream().mapToDouble(JsonNode::asDouble).toArray()));
    if (subjects.keySet().stream().filter(subject -> !subject.services().isEmpty()).count() < 2) {
      subjects.keySet().removeIf(subject -> subject.kind().equals(Subject.ORGANISATION));
    }
    Sql silent = weeks.query("silent-weeks.sql", 0).bind("weeks", Series.WEEKS);
    Set<Integer> silentWeeks = Set.copyOf(clickhouse.list(silent, Integer.class));
    return subjects.entrySet().stream()
        .map(subject -> new SubjectHistory(subject.getKey(), subject.getValue(), silentWeeks))
        .toList();
  }

  /**
   * Returns the services that have stopped deploying, those with the most undeployed changes first.
   */
  List<Finding> stalls() {
    List<Finding> findings = new ArrayList<>();
    clickhouse.forEachRow(
        weeks.query("stalls.sql", 0),
        row ->
            new Stall(
                    subject(Subject.SERVICE, row.get("service").asText()),
                    row.get("deployments").valueStream().mapToLong(JsonNode::asLong).toArray(),
                    row.get("waiting").asLong(),
                    row.get("oldest_merge").asLong(),
                    row.get("known_until").asLong())
                .finding(weeks)
                .ifPresent(findings::add));
    return findings;
  }

  /** Returns up to ten flaky CI jobs and ten that wait long for a runner, the most costly first. */
  List<Finding> jobs() {
    List<Finding> findings = new ArrayList<>();
    clickhouse.forEachRow(
        weeks
            .query("jobs.sql", Series.WEEKS - JOB_CHART_WEEKS)
            .bind("weeks", JOB_CHART_WEEKS)
            .bind("recent", weeks.start(Series.WEEKS - JOB_WEEKS)),
        row -> findings.add(job(row)));
    return findings;
  }

  private Finding job(JsonNode row) {
    boolean isFlaky = row.get("kind").asText().equals("flaky job");
    List<String> services = row.get("services").valueStream().map(JsonNode::asText).toList();
    String repository = row.get("repo_name").asText();
    String since = weeks.day(weeks.start(Series.WEEKS - JOB_WEEKS));
    String job =
        "Since %s, the job \"%s\" of %s".formatted(since, row.get("job").asText(), repository);
    String cost = Numbers.duration(row.get("cost").asDouble());
    String runs = Numbers.count(row.get("runs").asDouble());
    double value = row.get(isFlaky ? "flaky" : "queued").asDouble();
    String text =
        isFlaky
            ? "%s failed and then passed on the same commit %s times."
                .formatted(job, Numbers.count(value))
            : "%s usually waits %s for a runner.".formatted(job, Numbers.duration(value));
    String detail =
        (isFlaky
                ? "It ran %s times in the workflow \"%s\", and these failures took %s."
                : "It ran %s times in the workflow \"%s\", and waited %s in all.")
            .formatted(runs, row.get("workflow").asText(), cost);
    return new Finding(
        row.get("kind").asText(),
        new Subject(
            "repository", repository, services, teams(services), row.get("repo_id").asLong()),
        isFlaky ? "flaky-jobs" : "queue-time",
        /* isWorse= */ true,
        weeks.start(Series.WEEKS - JOB_WEEKS),
        new Finding.Values(isFlaky ? Measure.Unit.COUNT : Measure.Unit.SECONDS, null, value, null),
        new Finding.Sentences(text, "", detail),
        new Finding.Chart(
            weeks.mondaysFrom(Series.WEEKS - JOB_CHART_WEEKS),
            row.get("weekly_values")
                .valueStream()
                .map(week -> week.asDouble(Double.NaN))
                .toList()));
  }

  private Subject subject(String kind, String name) {
    List<String> services = kind.equals(Subject.SERVICE) ? List.of(name) : List.of();
    return new Subject(
        kind, name, services, kind.equals(Subject.TEAM) ? List.of(name) : teams(services), 0);
  }

  private List<String> teams(List<String> services) {
    return services.stream()
        .filter(teamOfService::containsKey)
        .map(teamOfService::get)
        .distinct()
        .toList();
  }
}
