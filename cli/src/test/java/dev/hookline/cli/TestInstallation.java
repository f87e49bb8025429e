package dev.hookline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.installation.Installation;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An installation file, and commands that run against it. */
public record TestInstallation(Path home, Path file) {

  /** Writes a file in which every address but that of ClickHouse is a closed port. */
  public static TestInstallation create(Path home, MigratedDatabase database) throws IOException {
    EmbeddedClickHouse server = database.server();
    String yaml =
        """
        kafka: {bootstrapServers: "127.0.0.1:1"}
        gateway: http://127.0.0.1:1
        admin: http://127.0.0.1:1
        flink: http://127.0.0.1:1
        clickhouse: {url: "%s", database: %s, analystPassword: "%s", auditorPassword: "%s", writerPassword: "%s"}
        erasure: {directory: erasures}
        """
            .formatted(
                database.url(),
                database.name(),
                server.analystPassword(),
                server.passwordOf(Password.AUDITOR),
                server.writerPassword());
    return new TestInstallation(
        home, Files.writeString(Files.createTempFile(home, "installation", ".yaml"), yaml));
  }

  /** Adds or replaces a top-level setting, whose value is one line of YAML. */
  public TestInstallation set(String key, Object value) throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(file));
    lines.removeIf(line -> line.startsWith(key + ":"));
    lines.add(key + ": " + value);
    Files.write(file, lines);
    return this;
  }

  public Installation load() {
    return Installation.load(file, Map.of());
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
