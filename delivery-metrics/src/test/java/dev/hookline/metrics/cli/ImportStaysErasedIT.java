package dev.hookline.metrics.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.command.AuditedInstallation;
import dev.hookline.importer.StoringGateway;
import dev.hookline.importer.fake.FakeHistoryServer;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import org.eclipse.jgit.api.CommitCommand;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.revwalk.RevCommit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that an erased person stays erased after an import from a provider or a clone that still
 * has the name.
 */
class ImportStaysErasedIT extends AuditedInstallation {
  @AutoClose private StoringGateway gateway;

  @BeforeEach
  void startGateway() throws IOException {
    gateway = new StoringGateway(writer());
    commands.set("gateway", gateway.address());
  }

  @Test
  void afterAnImport() {
    erase();
    try (FakeHistoryServer api = new FakeHistoryServer(Instant.now())) {
      SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, api::apply);
      acme.repository("shop")
          .issue(acme.user("abbott"), Instant.parse("2024-04-01T10:00:00Z"), "Bug");

      Map<String, String> environment =
          Map.of(
              "HOOKLINE_INSTALLATION",
              commands.file().toString(),
              "HOOKLINE_GITHUB_URL",
              api.url().toString(),
              "HOOKLINE_GITHUB_TOKEN",
              FakeHistoryServer.TOKEN);
      CommandRun run = CommandRun.of(home, environment, "import", "github", "--org", "acme");
      assertThat(run.exitCode()).as(run.toString()).isZero();
    }

    assertThat(tablesWithTheName()).isEmpty();
    assertThat(
            database.lines("SELECT actor_login FROM normalized_events WHERE event_type = 'issues'"))
        .singleElement()
        .matches(login -> login.startsWith("erased-"));
  }

  @Test
  @Thorough
  void afterImportsOfACloneThatSendOnlyWhatIsNew() throws Exception {
    String directory = home.resolve("shop").toString();
    String[] command = {"import", "git", directory, "--org", "acme"};
    PersonIdent author = new PersonIdent("Lou Abbott", "abbott.l@example.org");
    try (Git git = Git.init().setDirectory(home.resolve("shop").toFile()).call()) {
      CommitCommand commit = git.commit().setAuthor(author).setCommitter(author).setSign(false);
      RevCommit first = commit.setMessage("One").call();
      git.tag().setName("abbott/try").setAnnotated(false).call();
      git.tag().setName("v1").setAnnotated(false).call();
      assertThat(commands.output(command)).contains("sent 1 of 1 commits, and 2 of 2 tags");
      commands.output("erase", "Lou Abbott", "--yes");
      erase();
      run(
          "ALTER TABLE normalized_events UPDATE payload = NULL WHERE 1 SETTINGS mutations_sync = 2");
      assertThat(commands.output(command)).contains("sent 0 of 1 commits, and 0 of 2 tags");

      git.commit().setAuthor(author).setCommitter(author).setSign(false).setMessage("Two").call();
      git.tag().setName("v1").setAnnotated(false).setForceUpdate(true).call();
      assertThat(commands.output(command)).contains("sent 1 of 2 commits, and 1 of 2 tags");
      git.tag().setName("v1").setAnnotated(false).setForceUpdate(true).setObjectId(first).call();
      assertThat(commands.output(command)).contains("sent 0 of 2 commits, and 1 of 2 tags");
      assertThat(database.lines("SELECT argMax(sha, version) FROM tags WHERE name = 'v1'"))
          .containsExactly(first.name());
    }
    assertThat(tablesWithTheName()).isEmpty();
  }
}
