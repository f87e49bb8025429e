package dev.hookline.maintenance.rebuild;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.ProgressListener;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.progress.CatchUp;
import dev.hookline.contract.EventIdentity;
import dev.hookline.model.PullRequest;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that a rebuild corrects the pull requests that an earlier version of a provider got wrong.
 * Each pull request's title names its event.
 */
class RebuildIT {

  /** A job that has caught up and receives nothing more. */
  private static final CatchUp.Wait IDLE_JOB = () -> {};

  private static final Map<String, Object> NO_PAYLOAD = Collections.singletonMap("payload", null);

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final Instant NOON = Instant.parse("2024-05-01T12:00:00Z");
  private static final String DELETING = "deleting 4 outdated rows of pull_requests";
  private static final List<String> CORRECT =
      List.of("1 backwards", "2 runner-up", "3 content", "4 large", "5 missing", "6 unreadable");

  private static ClickHouseClient writer;

  @BeforeAll
  static void create() {
    writer = MigratedDatabase.empty(STACK.clickHouse()).writer();
  }

  @BeforeEach
  void storeWrongObjects() {
    run("TRUNCATE TABLE normalized_events");
    run("TRUNCATE TABLE pull_requests");
    EventLoader rows = new EventLoader(writer);
    rows.add(event("backwards", 1, 0)).addObjects(event("backwards", 1, 50).objects());
    rows.add(event("runner-up", 2, 5));
    rows.add(event("former-winner", 2, 0)).addObjects(event("former-winner", 2, 50).objects());
    rows.add(event("content", 3, 0)).addObjects(event("content", 9, 0).objects());
    rows.add(event("small", 4, 0)).add(event("large", 4, 1), NO_PAYLOAD);
    rows.add(event("missing", 5, 0));
    rows.add(event("unreadable", 6, 0), Map.of("payload", "["));
    rows.flush();
    run(
        "ALTER TABLE pull_requests (DELETE WHERE number = 5), (UPDATE title = 'wrong' WHERE number = 3)"
            + " SETTINGS mutations_sync = 1");
    merge();
    assertThat(pullRequests()).contains("2 former-winner", "3 wrong", "9 content");
  }

  @Test
  void correctsWhatThePayloadsGiveAndKeepsTheRest() throws Exception {
    List<String> afterDeletion = new ArrayList<>();
    RebuildResult result =
        Rebuild.run(
            writer,
            IDLE_JOB,
            at("inserting into pull_requests", () -> afterDeletion.addAll(pullRequests())));

    assertCorrect();
    assertThat(afterDeletion).as("never missing").contains("3 content", "4 large");
    assertThat(result.events()).isEqualTo(6);
    assertThat(result.withoutPayload()).isOne();
    assertThat(result.unreadableExamples()).containsExactly("acme:github:unreadable");
    assertThat(run("SELECT number FROM pull_requests FINAL WHERE empty(ingest_block) ORDER BY 1"))
        .as("all other rows were inserted again")
        .containsExactly("4", "6");
  }

  @Test
  void keepsTheObjectsWhosePayloadsHaveExpired() throws Exception {
    Rebuild.run(writer, IDLE_JOB, step -> {});
    run(
        "ALTER TABLE normalized_events UPDATE payload = NULL, payload_expired = 1"
            + " WHERE event_id <> 'former-winner' SETTINGS mutations_sync = 2");

    RebuildResult result = Rebuild.run(writer, IDLE_JOB, step -> {});

    merge();
    assertThat(pullRequests()).isEqualTo(CORRECT);
    assertThat(result.withoutPayload()).isEqualTo(7);
    assertThat(result.corrected()).isZero();
  }

  @Test
  void restoresLiveObjectsThatAMergeDroppedForAnOutdatedRow() throws Exception {
    NormalizedEvent inFlight = event("in-flight", 2, 10);
    Runnable traffic =
        () -> {
          new EventLoader(writer)
              .add(event("live", 1, 10))
              .add(event("new", 7, 0), NO_PAYLOAD)
              .addObjects(inFlight.objects())
              .flush();
          merge();
        };
    CatchUp.Wait commit = () -> new EventLoader(writer).add(inFlight).flushEvents();

    Rebuild.run(writer, commit, at(DELETING, traffic));

    assertThat(pullRequests()).hasSize(7).contains("1 live", "2 in-flight", "3 content", "7 new");
  }

  /** A rebuild cleans up only at its end, so an exception leaves what a kill would leave. */
  @Test
  void convergesAfterAKillAtEachStep() throws Exception {
    for (String step :
        List.of(
            "0 of about",
            "comparing pull_requests",
            DELETING,
            "inserting into pull_requests",
            "waiting for the job",
            "inserting their objects")) {
      Runnable kill =
          () -> {
            merge();
            throw new CancellationException();
          };
      assertThatThrownBy(() -> Rebuild.run(writer, IDLE_JOB, at(step, kill)), step)
          .isInstanceOf(CancellationException.class);
      assertThat(pullRequests()).as(step).contains("4 large", "6 unreadable");
    }
    Rebuild.run(writer, IDLE_JOB, step -> {});
    assertCorrect();
  }

  @Test
  void cancelsTheDeletionOfAKilledRebuildAndReportsAJobThatIsBehind() {
    run("CREATE TABLE rebuild_0123456789ab_events ENGINE = Log AS SELECT 1 AS n");
    run(
        "ALTER TABLE pull_requests DELETE WHERE throwIf(number IN (SELECT n FROM rebuild_0123456789ab_events))"
            + " SETTINGS mutations_sync = 0");

    CatchUp.Wait behind =
        () -> {
          throw HooklineException.error("waiting for x");
        };

    assertThatThrownBy(() -> Rebuild.run(writer, behind, step -> {}))
        .hasMessageContainingAll("Run it again when the job has caught up", "waiting for x");

    assertCorrect();
  }

  @Test
  void aLaterRebuildTakesOver() {
    Runnable later =
        () -> assertThat(catchThrowable(() -> Rebuild.run(writer, IDLE_JOB, step -> {}))).isNull();

    assertThatThrownBy(() -> Rebuild.run(writer, IDLE_JOB, at(DELETING, later)))
        .hasMessage("a later rebuild has taken over; wait for that one");
    assertCorrect();
  }

  private static void assertCorrect() {
    assertThat(pullRequests()).isEqualTo(CORRECT);
    assertThat(run("SELECT version FROM pull_requests FINAL WHERE number = 1"))
        .containsExactly(Long.toString(versionOfPullRequest(event("backwards", 1, 0))));
    assertThat(run("SHOW TABLES LIKE 'rebuild%'")).isEmpty();
    assertThat(
            run(
                "SELECT command FROM system.mutations WHERE database = currentDatabase() AND NOT is_done"))
        .isEmpty();
  }

  private static long versionOfPullRequest(NormalizedEvent event) {
    return event.objects().stream()
        .filter(PullRequest.class::isInstance)
        .findFirst()
        .orElseThrow()
        .origin()
        .version();
  }

  private static ProgressListener at(String step, Runnable action) {
    return current -> {
      if (current.startsWith(step)) {
        action.run();
      }
    };
  }

  private static NormalizedEvent event(String id, int number, int minute) {
    String body =
        """
        {"action": "edited", "repository": {"id": 7, "full_name": "acme/shop"},
         "pull_request": {"id": %1$d, "number": %1$d, "title": "%2$s", "state": "open",
           "created_at": "%3$s", "updated_at": "%4$s"}}"""
            .formatted(number, id, NOON, NOON.plusSeconds(60L * minute));
    return Bodies.normalize(
        new EventIdentity("acme", "github", id), "pull_request", body.getBytes(UTF_8), NOON);
  }

  private static List<String> pullRequests() {
    return run("SELECT concat(number, ' ', title) FROM pull_requests FINAL ORDER BY number");
  }

  private static void merge() {
    run("OPTIMIZE TABLE pull_requests FINAL");
  }

  private static List<String> run(String sql) {
    return writer.text(sql, "TSV").lines().toList();
  }
}
