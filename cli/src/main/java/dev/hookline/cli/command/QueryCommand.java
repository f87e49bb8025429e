package dev.hookline.cli.command;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.send.CsvTable;
import dev.hookline.clients.ControlCharacters;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.PayloadBlocks;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.View;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline query}: runs one SQL statement in ClickHouse, and prints the result. */
@Command(
    name = "query",
    description = "Run one SQL statement, by default as the read-only analyst user.",
    footer = {"", "Without a statement, it lists the views and your tables."})
public final class QueryCommand extends InstallationCommand {

  /** The families of ClickHouse's output formats that are not text. */
  private static final Pattern BINARY_FORMAT =
      Pattern.compile(
          "(?i)(Parquet|Arrow|ORC|Avro|Native|Buffers|RowBinary|RawBLOB|MsgPack|BSON|Protobuf|CapnProto|Npy|SQLite|PNG|ODBCDriver|MySQLWire|PostgreSQLWire).*");

  /** This clause overrides {@code --format}. */
  private static final Pattern FORMAT_CLAUSE =
      Pattern.compile("(?is).*\\bFORMAT\\s+(\\w+)[\\s;]*(?:(?:SETTINGS\\b|--|/\\*).*)?");

  @Parameters(paramLabel = "SQL", arity = "0..1", description = "The statement.")
  private @Nullable String sql;

  @Option(
      names = "--format",
      defaultValue = "PrettyCompactMonoBlock",
      description = "A ClickHouse output format. Default: ${DEFAULT-VALUE}.")
  private String format;

  @Option(
      names = "--raw",
      description =
          "Do not escape control characters in a text format. Use this when you write to a file.")
  private boolean raw;

  @Option(
      names = "--payloads",
      description =
          "Run the statement as the auditor user, which can also read v_events_with_payloads.")
  private boolean withPayloads;

  @Option(
      names = "--build",
      description =
          "Run the statement as the builder user, which creates views and tables in hookline_work.")
  private boolean asBuilder;

  @Option(
      names = "--csv",
      paramLabel = "FILE",
      description =
          "Give the statement the rows of a CSV file as the table csv, with text columns.")
  private @Nullable Path csv;

  @Option(
      names = "--encoding",
      defaultValue = "UTF-8",
      description = "The encoding of that file. Default: ${DEFAULT-VALUE}.")
  private Charset encoding;

  @Override
  public Integer call() {
    if (asBuilder && withPayloads) {
      throw HooklineException.error(
          "the builder cannot read payloads; leave out --build or --payloads");
    }
    Terminal terminal = context.terminal(false);
    if (sql == null) {
      QueryHelp.printTables(loadInstallation().analyst(), terminal);
      return ExitCode.OK;
    }
    ViewCalls.requireKnownParameters(sql, View::all);
    Matcher clause = FORMAT_CLAUSE.matcher(sql);
    String resultFormat = clause.matches() ? clause.group(1) : format;
    boolean isBinary = BINARY_FORMAT.matcher(resultFormat).matches();
    if (isBinary && !raw && CliContext.COLUMNS >= 0) {
      throw HooklineException.error(
          resultFormat
              + " is a binary format, which could control your terminal; add '> FILE', or --raw");
    }
    try (InputStream result = run(sql, terminal, loadInstallation())) {
      if (raw || isBinary) {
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

  private InputStream run(String statement, Terminal terminal, Installation installation) {
    try (Progress progress = terminal.progress("querying")) {
      progress.accept("ClickHouse");
      ClickHouseClient client = client(installation);
      return (csv == null ? client : CsvTable.attach(client, csv, encoding))
          .run(Sql.of(statement), format);
    } catch (ClickHouseException e) {
      throw e.isRejected()
          ? HooklineException.checkFailed(QueryHelp.explain(e, statement, asBuilder))
          : e;
    }
  }

  private ClickHouseClient client(Installation installation) {
    if (!asBuilder) {
      return withPayloads ? withSmallBlocks(limitedAuditor(installation)) : installation.analyst();
    }
    return installation
        .builder()
        .orElseThrow(
            () ->
                HooklineException.error(
                    "--build needs clickhouse.builderPassword (HOOKLINE_BUILDER_PASSWORD); see docs/read/build.md#the-password"))
        .withTimeout(Duration.ofMinutes(10));
  }

  /** Makes a query read few rows at a time if large payloads are stored. */
  private static ClickHouseClient withSmallBlocks(ClickHouseClient auditor) {
    int rows;
    try {
      rows =
          Math.min(
              PayloadBlocks.rowsPerBlock(auditor, Sql.of("normalized_events WHERE true")),
              PayloadBlocks.rowsPerBlock(auditor, Sql.of("rejected_events WHERE true")));
    } catch (ClickHouseException e) {
      // The query may be meant to examine a missing or damaged table.
      return auditor;
    }
    return rows == PayloadBlocks.MAX_ROWS
        ? auditor
        : auditor
            .plusSetting("max_block_size", Integer.toString(rows))
            .plusSetting("max_threads", "2");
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
}
