package dev.hookline.cli.command;

import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ControlCharacters;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.View;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code hookline query}: runs one read-only SQL statement in ClickHouse, and prints the result.
 */
@Command(
    name = "query",
    description = "Run one SQL statement as the read-only analyst user.",
    footer = {
      "",
      "Query the views, whose names begin with v_. To list them, run: hookline query"
          + " 'SHOW TABLES'"
    })
public final class QueryCommand extends InstallationCommand {

  @Parameters(paramLabel = "SQL", description = "The statement.")
  private String sql;

  @Option(
      names = "--format",
      defaultValue = "PrettyCompactMonoBlock",
      description = "A ClickHouse output format. Default: ${DEFAULT-VALUE}.")
  private String format;

  @Option(
      names = "--raw",
      description =
          "Do not escape control characters. Use this when you write to a file, or with a"
              + " binary format such as Parquet.")
  private boolean raw;

  @Option(
      names = "--payloads",
      description =
          "Run the statement as the auditor user, which can also read v_events_with_payloads.")
  private boolean withPayloads;

  @Override
  public Integer call() {
    Terminal terminal = context.terminal(false);
    try (InputStream result = run(terminal, loadInstallation())) {
      if (raw) {
        result.transferTo(context.out());
        context.out().flush();
      } else if (ControlCharacters.copyEscaped(result, context.out())) {
        terminal.log("escaped control characters or binary data; --raw keeps the bytes");
      }
    } catch (IOException e) {
      throw HooklineException.error(
          "the result is incomplete; if the query failed, ClickHouse's error is at the end of the output: "
              + e.getMessage(),
          e);
    }
    return ExitCode.OK;
  }

  private InputStream run(Terminal terminal, Installation installation) {
    try (Progress progress = terminal.progress("querying")) {
      progress.accept("ClickHouse");
      return (withPayloads ? limitedAuditor(installation) : installation.analyst())
          .run(Sql.of(sql), format);
    } catch (ClickHouseException e) {
      throw e.isRejected() ? HooklineException.checkFailed(e.getMessage() + examples()) : e;
    }
  }

  /**
   * Returns a client for ClickHouse's auditor user, whose queries may use no more memory than the
   * analyst user's {@code max_memory_usage_for_user}, if that is set.
   */
  private static ClickHouseClient limitedAuditor(Installation installation) {
    Sql limit = Sql.of("SELECT getSetting('max_memory_usage_for_user')");
    long bytes = installation.analyst().one(limit, Long.class);
    ClickHouseClient auditor = installation.auditor();
    long auditorBytes = auditor.one(Sql.of("SELECT getSetting('max_memory_usage')"), Long.class);
    return bytes > 0 && bytes < auditorBytes
        ? auditor.withSettings(Map.of("max_memory_usage", Long.toString(bytes)))
        : auditor;
  }

  /**
   * Returns a usage example for each parameterized view in the statement, because ClickHouse's
   * errors do not say which parameters a view has.
   */
  private String examples() {
    return View.all().stream()
        .filter(view -> !view.example().isEmpty() && sql.contains(view.name()))
        .map(view -> " " + view.name() + " has parameters. Call it as " + view.example())
        .collect(Collectors.joining());
  }
}
