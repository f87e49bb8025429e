package dev.hookline.audit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.Bodies.Example;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The job and the audit implement docs/reference/events.md independently. This test compares their
 * counts for GitHub's examples, our fixtures, and variants with unusual times and accounts. Each
 * body has its own organisation, so a difference identifies the body.
 */
class RecountAgreementIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final ObjectMapper JSON = new ObjectMapper();

  /** JSON values to put in place of a time. */
  private static final List<String> TIMES =
      List.of(
          "null",
          "true",
          "{}",
          "[]",
          "''",
          "'yesterday'",
          "'2026-03-02'",
          "'2026-03-02T10:00:00'",
          "'2026-03-02T10:00:00Z'",
          "'2026-03-02T10:00Z'",
          "'2026-03-02T10:00:00.123456789Z'",
          "'2026-03-02T10:59:59.9999+01:00'",
          "'2026-03-02T10:00:00-0330'",
          "'2026-03-02T10:00:00+05'",
          "'2026-03-02T24:00:00Z'",
          "'2026-03-02T23:60:00Z'",
          "'2026-03-02T10:00:60Z'",
          "'2026-13-02T10:00:00Z'",
          "'2026-02-29T10:00:00Z'",
          "'2024-02-29T10:00:00Z'",
          "'2026-04-31T10:00:00Z'",
          "'2026-03-02T10:00:00+18:00'",
          "'2026-03-02T10:00:00+19:00'",
          "'2026-03-02T10:00:00+01:60'",
          "'2026-03-02t10:00:00z'",
          "' 2026-03-02T10:00:00Z'",
          "'0001-01-01T00:00:00Z'",
          "'1969-12-31T23:59:59.999Z'",
          "'1970-01-01T00:00:00Z'",
          "'1970-01-01T00:30:00+01:00'",
          "'2026-03-03T12:00:00Z'",
          "'2026-03-03T12:00:00.001Z'",
          "'2099-12-31T23:59:59Z'",
          "'2100-01-01T00:00:00Z'",
          "'9999-12-31T23:59:59Z'",
          "'+12026-03-02T10:00:00Z'",
          "0",
          "-1",
          "1.5",
          "1772445600",
          "'1772445600'",
          "1772445600000",
          "'1772445600000'",
          "4398046511104",
          "4398046511105",
          "9223372036854775807",
          "18446744073709551615",
          "'99999999999999999999'");

  /** JSON values to put in place of an account. */
  private static final List<String> ACCOUNTS =
      List.of(
          "null",
          "'abbott'",
          "[]",
          "{}",
          "{'id': 7}",
          "{'id': '7', 'login': 'x'}",
          "{'id': 7.5, 'login': 'x'}",
          "{'id': -7, 'login': 'x'}",
          "{'id': 'seven', 'login': 'x'}",
          "{'id': null, 'login': 'x'}",
          "{'id': 9223372036854775807, 'login': 'x'}",
          "{'id': 7, 'login': 'abbott', 'type': 'User'}",
          "{'id': 7, 'login': 'bot', 'type': 'Organization'}",
          "{'id': 7, 'login': 'x[bot]', 'type': 'User'}",
          "{'id': 7, 'login': '[bot]x', 'type': 'bot'}",
          "{'id': 7, 'login': 'x', 'type': 'Bot'}",
          "{'id': 7, 'login': 'Ghost', 'type': 'User'}",
          "{'id': 10137, 'login': 'ghost', 'type': 'User'}",
          "{'accountId': 'a', 'accountType': 'atlassian', 'displayName': 'A'}",
          "{'accountId': 'a', 'accountType': 'app'}",
          "{'accountId': 'unknown', 'displayName': 'Former user'}",
          "{'accountId': 'unknown', 'name': 'n'}",
          "{'accountId': '', 'key': 'k', 'name': 'n'}",
          "{'accountId': null, 'key': '', 'name': 'n'}",
          "{'key': 'unknown'}",
          "{'name': 'x[bot]'}",
          "{'displayName': 'only a name'}",
          "{'accountId': 17}",
          "{'name': 'O\\'Neil \\\\ \\u00e9'}");

  /** JSON values to put in place of a resolution. */
  private static final List<String> RESOLUTIONS =
      List.of("null", "''", "'1'", "'0'", "0", "{}", "false");

  private static final List<String> FLAGS = List.of("true", "false", "null", "1", "'true'", "{}");
  private static final List<String> FIELDS = List.of("'resolution'", "''", "null", "'x'");

  private static final Set<String> COUNTED =
      Set.of(
          "pull_request/opened",
          "pull_request/closed",
          "pull_request_review/submitted",
          "pull_request_review_comment/created",
          "issues/opened",
          "issues/closed");

  private final ClickHouseClient writer = MigratedDatabase.empty(STACK.clickHouse()).writer();
  private final EventLoader events = new EventLoader(writer);
  private int added;

  @Test
  void theAuditCountsEveryBodyAsTheJobDoes() throws Exception {
    Set<String> varied = new HashSet<>();
    for (Example example : Bodies.githubExamples()) {
      add("github", example.eventType(), example.body());
      String kind = example.eventType() + "/" + example.body().path("action").asText();
      if (COUNTED.contains(kind) && varied.add(kind)) {
        addVariants("github", example.eventType(), example.body());
      }
    }
    for (Map.Entry<String, Example> file : ownJiraBodies().entrySet()) {
      add("jira", file.getValue().eventType(), file.getValue().body());
      addVariants("jira", file.getValue().eventType(), file.getValue().body());
    }
    events.flushEvents();

    OffsetRanges cut = new OffsetRanges(Map.of(0, new OffsetRanges.Range(0, added)));
    JsonNode summary = writer.query(new AuditQueries(cut).aggregateSummary()).at("/data/0");
    assertThat(summary.path("examples")).as(summary.toString()).isEmpty();
    assertThat(summary.path("unverified_cells").asLong()).isZero();
    assertThat(summary.path("cells").asLong()).isGreaterThan(1_000);
  }

  /** Omits the body that the job rejects, because it has no row to count. */
  private static Map<String, Example> ownJiraBodies() throws IOException {
    Map<String, Example> bodies =
        Bodies.jiraBodies(
            Checkout.root().resolve("common/src/test/resources/dev/hookline/provider/jira"));
    bodies.remove("issue_is_text.json");
    return bodies;
  }

  private void addVariants(String source, String type, JsonNode body) throws IOException {
    List<String> times =
        switch (type) {
          case "pull_request" ->
              List.of(
                  "/pull_request/created_at", "/pull_request/merged_at", "/pull_request/closed_at");
          case "pull_request_review" -> List.of("/review/submitted_at", "/pull_request/created_at");
          case "pull_request_review_comment" -> List.of("/comment/created_at");
          case "issues" -> List.of("/issue/created_at", "/issue/closed_at");
          case "jira:issue_created" -> List.of("/issue/fields/created", "/timestamp");
          case "jira:issue_updated" -> List.of("/issue/fields/resolutiondate", "/timestamp");
          default -> List.of();
        };
    List<String> accounts =
        switch (type) {
          case "pull_request" -> List.of("/pull_request/user");
          case "pull_request_review" -> List.of("/review/user", "/pull_request/user");
          case "pull_request_review_comment" -> List.of("/comment/user");
          case "issues" -> List.of("/issue/user", "/sender");
          case "jira:issue_created" -> List.of("/issue/fields/creator", "/user");
          case "jira:issue_updated" -> List.of("/user");
          default -> List.of();
        };
    for (String path : times) {
      addEach(source, type, body, path, TIMES);
    }
    for (String path : accounts) {
      addEach(source, type, body, path, ACCOUNTS);
    }
    if (type.equals("pull_request")) {
      addEach(source, type, body, "/pull_request/merged", FLAGS);
    }
    for (int item = 0; item < body.at("/changelog/items").size(); item++) {
      String path = "/changelog/items/" + item;
      addEach(source, type, body, path + "/from", RESOLUTIONS);
      addEach(source, type, body, path + "/to", RESOLUTIONS);
      addEach(source, type, body, path + "/fieldId", FIELDS);
      addEach(source, type, body, path + "/field", FIELDS);
    }
  }

  private void addEach(String source, String type, JsonNode body, String path, List<String> values)
      throws IOException {
    for (String value : values) {
      addWith(source, type, body, path, value);
    }
  }

  private void addWith(String source, String type, JsonNode body, String path, String value)
      throws IOException {
    int end = path.lastIndexOf('/');
    JsonNode copy = body.deepCopy();
    if (!(copy.at(path.substring(0, end)) instanceof ObjectNode parent)) {
      return;
    }
    String json = value.replace("\\'", "\u0001").replace('\'', '"').replace('\u0001', '\'');
    parent.set(path.substring(end + 1), JSON.readTree(json));
    add(source, type, copy);
  }

  /** Adds a late event, so that the view sums its contributions without needing a window. */
  private void add(String source, String type, JsonNode body) {
    events.add(
        Bodies.normalize(source, type, body.toString().getBytes(UTF_8)),
        Map.of("org", "body" + added, "kafka_offset", added, "late", 1));
    added++;
  }
}
