package dev.hookline.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.audit.AuditedLog;
import dev.hookline.clients.status.Completeness;
import dev.hookline.clients.status.RecoveryState;
import dev.hookline.maintenance.backup.Backup;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.eclipse.jgit.api.CommitCommand;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.revwalk.RevCommit;
import org.junit.jupiter.api.Test;

/** A backup and a provider still know Abbott, the author of the events of {@link AuditedLog}. */
class StaysErasedIT extends ImportingInstallation {

  @Test
  void afterARecoveryFromAnOlderBackup() throws Exception {
    Backup backup = installation.backups().create(true);
    erase();
    for (String table : List.of("normalized_events", "accounts", "erasures", "erasure_sweeps")) {
      run("TRUNCATE TABLE " + table);
    }

    List<String> output = new CopyOnWriteArrayList<>();
    recover(
        () -> {
          assertThat(lines("SELECT hash FROM erasures")).as("for the worker").isNotEmpty();
          installation.backups().restore(backup, step -> {});
          assertThat(tablesWithTheName()).contains("normalized_events");
          assertThat(Completeness.of(installation.status()).title())
              .isEqualTo("Recovery not finished");
        },
        output::add);

    assertThat(RecoveryState.read(installation.analyst())).isEqualTo(RecoveryState.RECOVERED);
    assertThat(String.join("\n", output))
        .containsSubsequence(
            "The data flows again", "rebuild: ", "Only the proof remains", "audit: ");
    assertThat(tablesWithTheName()).isEmpty();
    assertThat(lines("SELECT event_id FROM normalized_events FINAL WHERE erased"))
        .containsExactlyInAnyOrder("a", "b", "c");
  }

  @Test
  void afterAnImport() {
    erase();
    SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, api::apply);
    acme.repository("shop")
        .issue(acme.user("abbott"), Instant.parse("2024-04-01T10:00:00Z"), "Bug");

    hookline("import", "github", "--org", "acme");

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

  private void erase() {
    hookline("erase", "abbott", "--yes");
    assertThat(tablesWithTheName()).isEmpty();
  }

  /** Searches every column of every table. */
  private List<String> tablesWithTheName() {
    return lines(
        lines(
                "SELECT name FROM system.tables WHERE database = currentDatabase() AND engine NOT LIKE '%View'")
            .stream()
            .map(
                "SELECT DISTINCT '%1$s' FROM %1$s WHERE toString(tuple(*)) ILIKE '%%abbott%%'"
                    ::formatted)
            .collect(Collectors.joining(" UNION ALL ")));
  }
}
