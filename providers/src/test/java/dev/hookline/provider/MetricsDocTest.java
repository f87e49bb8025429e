package dev.hookline.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.provider.github.GitHubEntities;
import dev.hookline.provider.github.GitHubEventTimes;
import dev.hookline.provider.jira.JiraEntities;
import dev.hookline.provider.jira.JiraEventTimes;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the tables of docs/reference/events.md with the code. */
class MetricsDocTest {

  private static final Path DOCS = Checkout.root().resolve("docs");
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");

  @Test
  void listsGithubsEventTimesAsTheCodeDoes() throws IOException {
    assertThat(eventTimes("### GitHub event times"))
        .isEqualTo(byEventType(GitHubEventTimes.TABLE.rules().stream()));
  }

  @Test
  void listsJirasEventTimesAsTheCodeDoes() throws IOException {
    assertThat(eventTimes("### Jira event times"))
        .isEqualTo(byEventType(JiraEventTimes.TABLE.rules().stream()));
  }

  @Test
  void listsGithubsEntitiesAsTheCodeDoes() throws IOException {
    assertThat(entities("### GitHub entities"))
        .containsExactlyInAnyOrderElementsOf(GitHubEntities.TABLE.rules());
  }

  @Test
  void listsJirasEntitiesAsTheCodeDoes() throws IOException {
    assertThat(entities("### Jira entities"))
        .containsExactlyInAnyOrderElementsOf(JiraEntities.TABLE.rules());
  }

  @Test
  void definesEveryMetric() throws IOException {
    assertThat(rows("### The metrics").map(cells -> code(cells.get(0)).get(0)))
        .containsExactlyElementsOf(Arrays.stream(Metric.values()).map(Metric::column).toList());
  }

  @Test
  void explainsEveryActorKindAndEveryTimeSource() throws IOException {
    assertThat(rows("### Who is credited").map(cells -> code(cells.get(0)).get(0)))
        .containsExactlyElementsOf(
            Arrays.stream(ActorKind.values()).map(ActorKind::wireName).toList());
    assertThat(rows("## When an event happened").map(cells -> code(cells.get(0)).get(0)))
        .containsExactlyElementsOf(
            Arrays.stream(EventTimeSource.values()).map(EventTimeSource::wireName).toList());
  }

  private static List<EventTimeRule> eventTimes(String heading) throws IOException {
    return byEventType(
        rows(heading)
            .flatMap(
                cells ->
                    eventTypes(cells)
                        .map(type -> new EventTimeRule(type, cells.get(1), code(cells.get(2))))));
  }

  private static List<EntityRule> entities(String heading) throws IOException {
    return rows(heading)
        .flatMap(
            cells ->
                eventTypes(cells)
                    .map(
                        type ->
                            new EntityRule(type, code(cells.get(1)).get(0), code(cells.get(2)))))
        .toList();
  }

  /** Returns the event types of a row, which may list several. */
  private static Stream<String> eventTypes(List<String> cells) {
    return cells.get(0).equals("any other")
        ? Stream.of(EventTimeRule.ANY)
        : code(cells.get(0)).stream();
  }

  /** Sorts by event type, and keeps the order of the rules of one type. */
  private static List<EventTimeRule> byEventType(Stream<EventTimeRule> rules) {
    return rules.sorted(Comparator.comparing(EventTimeRule::eventType)).toList();
  }

  /** The cells of the first table below a heading, without its two header lines. */
  private static Stream<List<String>> rows(String heading) throws IOException {
    return Files.readAllLines(DOCS.resolve("reference/events.md")).stream()
        .dropWhile(line -> !line.equals(heading))
        .dropWhile(line -> !line.startsWith("|"))
        .takeWhile(line -> line.startsWith("|"))
        .skip(2)
        .map(
            line ->
                Arrays.stream(line.substring(1, line.length() - 1).split("\\|"))
                    .map(String::strip)
                    .toList());
  }

  private static List<String> code(String cell) {
    return CODE.matcher(cell).results().map((MatchResult match) -> match.group(1)).toList();
  }
}
