package dev.hookline.cli.installation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.installation.HealthChecks.Server;
import dev.hookline.cli.installation.HealthChecks.State;
import dev.hookline.testsupport.junit.CannedServer;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TargetStatusTest {

  @Test
  void aServerThatIsNotReadyAndAJobThatIsStartingAreNotDown() throws Exception {
    String jobs =
        "{\"jobs\":[{\"jid\":\"j1\",\"name\":\"n\",\"state\":\"INITIALIZING\",\"start-time\":1}]}";
    try (CannedServer server =
        new CannedServer().answer("/overview", "{}").answer("/jobs/overview", jobs)) {
      TargetStatus status =
          TargetStatus.read(
              Installations.of(
                  Map.of(
                      "HOOKLINE_ADMIN", server.base().toString(),
                      "HOOKLINE_FLINK", server.base().toString())));
      assertThat(status.good()).isFalse();
      assertThat(status.servers().get(Server.ADMIN).state()).isEqualTo(State.NOT_READY);
      assertThat(status.servers().get(Server.FLINK).state()).isEqualTo(State.UP);
      assertThat(status.servers().get(Server.KAFKA).state()).isEqualTo(State.DOWN);
      assertThat(status.jobState()).isEqualTo("INITIALIZING");
      assertThat(status.lag()).isEmpty();
      assertThat(status.problems())
          .containsExactly(
              "admin is not ready: status 404 {\"errors\":[\"not found\"]}",
              "the job is INITIALIZING");
    }
  }
}
