package dev.hookline.jobs.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Settings;
import dev.hookline.jobs.JobConfig;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ClickHouseStateIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  /** By default the state TTL is 15 days, and an hourly window accepts events for 4 days. */
  @Test
  void loadsTheIdentitiesAndHoursThatARecordInKafkaCanStillBelongTo() throws Exception {
    MigratedDatabase.empty(STACK.clickHouse(), MigrationSettings.DEFAULT_DATABASE)
        .lines(
            """
            INSERT INTO normalized_events
                (org, source, event_id, person_id, received_at, event_time, contributions)
            SELECT 'acme', 'github', toString(days), toString(days), at, at, map('pr_merged', 1)
            FROM (SELECT arrayJoin([0, 14, 15, 18, 19]) AS days,
                now() - toIntervalHour(24 * days + 12 * sign(days)) AS at)""");
    ClickHouseState state =
        new ClickHouseState(
            Settings.of(
                JobConfig.class,
                Map.of(
                    "kafka",
                    Map.of("bootstrapServers", "127.0.0.1:1"),
                    "clickhouse",
                    Map.of(
                        "url", STACK.clickHouse().httpUrl(),
                        "password", STACK.clickHouse().passwordOf(Password.JOB)))),
            () -> Duration.ofDays(15));
    List<String> identities = new ArrayList<>();
    List<String> people = new ArrayList<>();

    state.forEachFirstDelivery((identity, delivery) -> identities.add(identity));
    state.forEachHour(hour -> people.add(hour.personId()));

    assertThat(identities).containsExactlyInAnyOrder("acme:github:0", "acme:github:14");
    assertThat(people).containsExactlyInAnyOrder("0", "14", "15", "18");
  }
}
