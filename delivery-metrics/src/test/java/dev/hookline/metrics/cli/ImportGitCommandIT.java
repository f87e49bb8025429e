package dev.hookline.metrics.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.command.AuditedInstallation;
import dev.hookline.factstore.FactStore;
import dev.hookline.importer.StoringGateway;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.lib.PersonIdent;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ImportGitCommandIT extends AuditedInstallation {
  @AutoClose private StoringGateway gateway;

  @BeforeEach
  void startGateway() throws IOException {
    gateway = new StoringGateway(writer());
    commands.set("gateway", gateway.address());
  }

  @Test
  void theImportReturnsWhenTheFactsIncludeIt() throws Exception {
    Path clone = home.resolve("shop");
    PersonIdent author = new PersonIdent("Ada", "ada@example.org");
    try (Git git = Git.init().setDirectory(clone.toFile()).call()) {
      git.commit().setAuthor(author).setCommitter(author).setSign(false).setMessage("One").call();
    }
    String[] command = {"import", "git", clone.toString(), "--org", "acme"};
    assertThat(commands.output(command))
        .contains("The metrics do not show this yet, and no worker responds");

    // This fake worker computes the facts 2 s after the command has checked that it is running.
    CompletableFuture<Void> asked = new CompletableFuture<>();
    CompletableFuture<Void> computed =
        asked.thenRunAsync(
            () -> new FactStore(installation.requireWriter()).update(),
            CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS));
    gateway.server.createContext(
        "/livez",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, -1);
            asked.complete(null);
          }
        });
    commands.set("worker", gateway.address());

    assertThat(commands.output(command)).contains("The metrics are current until");
    assertThat(database.lines("SELECT title FROM v_changes WHERE source = 'git'"))
        .containsExactly("One");
    computed.join();
  }
}
