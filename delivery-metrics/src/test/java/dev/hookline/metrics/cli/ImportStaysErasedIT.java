package dev.hookline.metrics.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.command.AuditedInstallation;
import dev.hookline.importer.fake.FakeHistoryServer;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import java.time.Instant;
import org.eclipse.jgit.api.CommitCommand;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.revwalk.RevCommit;
import org.junit.jupiter.api.Test;

/**
 * Tests that an erased person stays erased after an import from a provider or a clone that still
 * has the name.
 */
class ImportStaysErasedIT extends AuditedInstallation {
  @Test
  void afterAnImport() {
    erase();
    try (FakeHistoryServer api = new FakeHistoryServer(Instant.now())) {
      environment.put("HOOKLINE_GITHUB_URL", api.url().toString());
      environment.put("HOOKLINE_GITHUB_TOKEN", FakeHistoryServer.TOKEN);
      SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, api::apply);
      acme.repository("shop")
          .issue(acme.user("abbott"), Instant.parse("2024-04-01T10:00:00Z"), "Bug");

      hookline("import", "github", "--org", "acme");
    }

    assertThat(tablesWithTheName()).isEmpty();
    assertThat(lines("SELECT actor_login FROM normalized_events WHERE event_type = 'issues'"))
        .singleElement()
        .matches(login -> login.startsWith("erased-"));
  }

  @Test
  void afterImportsOfACloneThatSendOnlyWhatIsNew() throws Exception {
    String directory = home.resolve("shop").toString();
    String[] command = {"import", "git", directory, "--org", "acme"};
    PersonIdent author = new PersonIdent("Lou Abbott", "abbott.l@example.org");
    try (Git git = Git.init().setDirectory(home.resolve("shop").toFile()).call()) {
      CommitCommand commit = git.commit().setAuthor(author).setCommitter(author).setSign(false);
      RevCommit first = commit.setMessage("One").call();
      git.tag().setName("abbott/try").setAnnotated(false).call();
      git.tag().setName("v1").setAnnotated(false).call();
      assertThat(hookline(command)).contains("sent 1 of 1 commits, and 2 of 2 tags");
      hookline("erase", "Lou Abbott", "--yes");
      erase();
      run(
          "ALTER TABLE normalized_events UPDATE payload = NULL WHERE 1 SETTINGS mutations_sync = 2");
      assertThat(hookline(command)).contains("sent 0 of 1 commits, and 0 of 2 tags");

      git.commit().setAuthor(author).setCommitter(author).setSign(false).setMessage("Two").call();
      git.tag().setName("v1").setAnnotated(false).setForceUpdate(true).call();
      assertThat(hookline(command)).contains("sent 1 of 2 commits, and 1 of 2 tags");
      git.tag().setName("v1").setAnnotated(false).setForceUpdate(true).setObjectId(first).call();
      assertThat(hookline(command)).contains("sent 0 of 2 commits, and 1 of 2 tags");
      assertThat(lines("SELECT argMax(sha, version) FROM tags WHERE name = 'v1'"))
          .containsExactly(first.name());
    }
    assertThat(tablesWithTheName()).isEmpty();
  }
}
