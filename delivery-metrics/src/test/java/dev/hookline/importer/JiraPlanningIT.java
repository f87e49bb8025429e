package dev.hookline.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.TestInstallation;
import dev.hookline.importer.jira.JiraImport;
import dev.hookline.reconciler.fake.FakeApiServer;
import dev.hookline.simulator.organisation.JiraStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** With a token, the table of issues gets the site's story points, also from the history. */
class JiraPlanningIT extends SmallOrganisation {

  @Test
  void connectAddsTheColumnOnceAndTheImportFillsIt() throws IOException {
    acme.jiraProject("SHOP")
        .issue(ada, daysAgo(9), "Story", "High")
        .transition(ada, daysAgo(8), JiraStatus.IN_PROGRESS);
    run(JiraImport.plan(api.jira.client(), List.of("SHOP"), LocalDate.EPOCH));
    database.events().flush();
    Path settings = TestInstallation.create(directory, database).file();
    String admin =
        ", migrationUser: hookline_writer, migrationPassword: \"%s\"}\nerasure"
            .formatted(database.server().writerPassword());
    Files.writeString(settings, Files.readString(settings).replace("}\nerasure", admin));
    Path file = Files.createDirectory(directory.resolve("tables")).resolve("issues.yaml");
    Files.writeString(file, "model: jira.issue\n");
    connect(settings, "--no-tables");
    assertThat(file).hasContent("model: jira.issue");

    assertThat(connect(settings).out()).contains("[issue.fields.customfield_10016]");
    assertThat(connect(settings).out()).doesNotContain("customfield");

    assertThat(
            database.rows(
                "SELECT DISTINCT story_points_%s > 0, notEmpty(sprint_ids) FROM migrated_own.issues"
                    .formatted(org.replace('-', '_'))))
        .containsExactly("1 1");
  }

  private CommandRun connect(Path settings, String... options) {
    Map<String, String> environment =
        Map.of(
            "HOOKLINE_INSTALLATION",
            settings.toString(),
            "HOOKLINE_JIRA_URL",
            api.url().toString(),
            "HOOKLINE_JIRA_USER",
            "ada",
            "HOOKLINE_JIRA_TOKEN",
            FakeApiServer.TOKEN);
    Stream<String> command = Stream.concat(Stream.of("connect", "jira", org), Stream.of(options));
    CommandRun run = CommandRun.of(directory, environment, command.toArray(String[]::new));
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run;
  }
}
