package dev.hookline.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Bodies;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The views of objects show the last state of a second with a removal. Payloads are invented. */
class RemovalsInOneSecondIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Instant NOON = Instant.parse("2024-05-01T12:00:00Z");

  private static final String GITHUB =
      """
      {'action': '%s', 'label': {'name': '%s'}, 'assignee': {'id': '%<s'}, 'repository': {'id': 7}, '%s': {
        'id': %d, 'number': %<d, 'state': 'open', 'labels': [%s], 'assignee': {'id': '%s'},
        'created_at': '%s', 'updated_at': '%<s'}}""";

  private static final String GITLAB =
      """
      {'project': {'id': 7}, 'changes': {'labels': {'previous': [%s], 'current': [%s]}}, 'labels': [%<s],
       'object_attributes': {'id': 1, 'iid': 1, 'title': 'T', 'action': 'update', 'state': 'opened', 'updated_at': '%s'}}""";

  /** An event has an action, its subject, and then the labels and the assignee that it shows. */
  private static final List<String> HISTORIES =
      List.of(
          "edited - a,b - | unlabeled a b -",
          "assigned 7 a 7 | unlabeled a - 7",
          "labeled a a 7 | unassigned 7 a -",
          "edited - - 7 | unassigned 7 - 8",
          "unlabeled a b - | assigned 7 b 7",
          "labeled b a,b - | unlabeled a b - | assigned 7 b 7",
          "assigned 7 a 7 | unlabeled a - 7 | labeled b b 7",
          "unlabeled a - - | labeled a a -");

  @Test
  void theLastStateShowsWhateverTheIds() {
    MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
    EventLoader rows = new EventLoader(database.writer());
    List<String> issues = new ArrayList<>();
    List<String> pullRequests = new ArrayList<>();
    for (int id = 1; id <= HISTORIES.size() * 10; id++) {
      String[] shown = {};
      for (String step : HISTORIES.get(id % HISTORIES.size()).split(" \\| ", -1)) {
        shown = step.replace("-", "").split(" ", -1);
        String labels = shown[2].replaceAll("\\w", "{'name': '$0'}");
        for (String object : List.of("issue", "pull_request")) {
          String body = GITHUB.formatted(shown[0], shown[1], object, id, labels, shown[3], NOON);
          add(rows, "github", object.equals("issue") ? "issues" : object, body);
        }
      }
      issues.add(id + "\t" + shown[2] + "\t" + shown[3]);
      pullRequests.add(id + "\t" + shown[2]);
    }
    rows.flush();

    assertThat(read(database, ", assignee_id FROM v_issue_objects")).isEqualTo(issues);
    assertThat(read(database, " FROM v_pull_request_objects")).isEqualTo(pullRequests);
  }

  @Test
  void theSameHoldsForGitLab() {
    MigratedDatabase database = MigratedDatabase.empty(STACK.clickHouse());
    EventLoader rows = new EventLoader(database.writer());
    String both = "{'title': 'a'}, {'title': 'b'}";
    for (String type : List.of("issue", "merge_request")) {
      add(rows, "gitlab", type, GITLAB.formatted("{'title': 'a'}", both, NOON));
      add(rows, "gitlab", type, GITLAB.formatted(both, "{'title': 'b'}", NOON));
    }
    rows.flush();

    assertThat(read(database, " FROM v_issue_objects")).containsExactly("1\tb");
    assertThat(read(database, " FROM v_pull_request_objects")).containsExactly("1\tb");
  }

  private static void add(EventLoader rows, String source, String type, String body) {
    EventIdentity identity = new EventIdentity("acme", source, type + body.hashCode());
    byte[] json = body.replace('\'', '"').getBytes(UTF_8);
    rows.add(Bodies.normalize(identity, type, json, NOON), Map.of());
  }

  private static List<String> read(MigratedDatabase database, String rest) {
    String query = "SELECT id, arrayStringConcat(arraySort(labels), ',')" + rest + " ORDER BY id";
    return database.analyst().text(query, "TSV").lines().toList();
  }
}
