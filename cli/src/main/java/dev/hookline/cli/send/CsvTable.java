package dev.hookline.cli.send;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.Settings;
import dev.hookline.contract.SqlQuotes;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.SourceDescription;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A CSV file as an external table of a query. Every column is text, because a guessed type would
 * turn the code 007 into 7.
 */
public final class CsvTable {
  private static final int MAX_BYTES = 64 << 20;

  private CsvTable() {}

  /**
   * Reads a file as {@code hookline send} does, and returns a client whose queries have its rows in
   * the table {@code csv}. An empty cell is NULL.
   *
   * @throws HooklineException if the file has a bad row, no row, or too many
   */
  public static ClickHouseClient attach(ClickHouseClient client, Path file, Charset encoding) {
    if (!ExportReader.isCsv(file)) {
      throw HooklineException.error(file + " does not end in .csv or .tsv; save it as CSV");
    }
    // A source that gives no column a meaning.
    var source =
        new CustomProvider(
            "csv", Settings.of(SourceDescription.class, Map.of("signature", "token")));
    var converter = new CellConverter(source, CellNotation.UNKNOWN, List.of(), List.of());
    var reader = new ExportReader(file, encoding, source, List.of(), converter);
    ByteArrayOutputStream rows = new ByteArrayOutputStream();
    List<String> problems;
    try {
      problems =
          reader.read(
              (_, json, _) -> {
                rows.writeBytes(json);
                if (rows.size() > MAX_BYTES) {
                  throw HooklineException.error(
                      file + " has more than 64 MiB as JSON; load it with 'hookline send'");
                }
              });
    } catch (IOException e) {
      throw HooklineException.error("cannot read " + file + ": " + e, e);
    }
    List<String> names = reader.header().stream().filter(name -> !name.isEmpty()).toList();
    if (!problems.isEmpty()) {
      throw HooklineException.checkFailed(file + ", " + String.join("\n", problems));
    } else if (rows.size() == 0 || names.stream().distinct().count() < names.size()) {
      throw HooklineException.checkFailed(
          file + " needs a header with distinct names, and a row below it");
    }
    String structure =
        names.stream()
            .map(name -> SqlQuotes.identifier(name) + " Nullable(String)")
            .collect(Collectors.joining(", "));
    return client.withTable("csv", structure, "JSONEachRow", rows.toByteArray());
  }
}
