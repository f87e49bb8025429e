package dev.hookline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.schema.MigratedDatabase;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Runs commands against an installation in which only ClickHouse is running. */
public record TestInstallation(Path home, Path file) {

  public static TestInstallation create(Path home, MigratedDatabase database) throws IOException {
    return create(home, database, URI.create("http://127.0.0.1:1"));
  }

  public static TestInstallation create(Path home, MigratedDatabase database, URI admin)
      throws IOException {
    String yaml =
        """
        kafka: {bootstrapServers: "127.0.0.1:1"}
        gateway: http://127.0.0.1:1
        admin: %s
        flink: http://127.0.0.1:1
        clickhouse: {url: "%s", database: %s, analystPassword: %s, writerPassword: %s}
        """
            .formatted(
                admin,
                database.url(),
                database.name(),
                database.server().analystPassword(),
                database.server().writerPassword());
    return new TestInstallation(
        home, Files.writeString(Files.createTempFile(home, "installation", ".yaml"), yaml));
  }

  public CommandRun run(String... arguments) {
    return CommandRun.of(home, Map.of("HOOKLINE_INSTALLATION", file.toString()), arguments);
  }

  /** Returns the output of a command that must succeed. */
  public String output(String... arguments) {
    CommandRun run = run(arguments);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run.out();
  }

  public void assertFails(String message, String... arguments) {
    CommandRun run = run(arguments);
    assertThat(run.exitCode()).as(run.toString()).isEqualTo(2);
    assertThat(run.err()).contains(message);
  }
}
