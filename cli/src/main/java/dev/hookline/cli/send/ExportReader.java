package dev.hookline.cli.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.provider.custom.CustomProvider;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.FilterReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.apache.commons.csv.CSVException;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Streams the rows of a CSV, TSV or JSON Lines file as JSON, each with the line it starts on. */
final class ExportReader {

  /** As UTF-8, such a row still fits into a request. */
  private static final int MAX_ROW_CHARACTERS = 8 << 20;

  private static final int TYPICAL_COMPRESSION = 10;

  static final int MAX_PROBLEMS = 5;

  /** A row that cannot be loaded. The message has the cause and the fix, but not the line. */
  static final class BadRow extends IOException {
    private static final long serialVersionUID = 1L;

    BadRow(String message) {
      super(message);
    }
  }

  interface RowHandler {
    /** For {@code formerJson}, see {@link CellConverter#formerSpellings}. */
    void accept(long line, byte[] json, Supplier<List<byte[]>> formerJson) throws IOException;
  }

  private interface CellHandler {
    void accept(CsvColumns columns, List<String> cells) throws IOException;
  }

  private interface Pass {
    void read(BufferedReader text) throws IOException;
  }

  private final Path file;
  private final Charset encoding;
  private final CustomProvider source;
  private final List<String> listColumns;
  private final CellConverter converter;
  private final List<String> problems = new ArrayList<>();
  private List<String> header = List.of();
  private long line;
  private long rowCharacters;

  ExportReader(
      Path file,
      Charset encoding,
      CustomProvider source,
      List<String> listColumns,
      CellConverter converter) {
    this.file = file;
    this.encoding = encoding;
    this.source = source;
    this.listColumns = listColumns;
    this.converter = converter;
  }

  static boolean isCsv(Path file) {
    return file.toString().matches("(?is).*\\.(csv|tsv)(\\.gz)?");
  }

  static boolean isJsonLines(Path file) {
    return file.toString().matches("(?is).*\\.(jsonl|ndjson)(\\.gz)?");
  }

  static boolean isCompressed(Path file) {
    return file.toString().matches("(?is).*\\.gz");
  }

  /** Estimates the number of bytes to read. */
  long size() throws IOException {
    return Files.size(file) * (isCompressed(file) ? TYPICAL_COMPRESSION : 1);
  }

  /** Reads a CSV file to decide which columns are converted. Call it once, before {@link #read}. */
  CellConverter survey() throws IOException {
    if (isCsv(file)) {
      // The next pass finds the bad rows again.
      pass(text -> readCsv(text, (columns, cells) -> converter.survey(line, header, cells)));
      converter.decide();
    }
    return converter;
  }

  /** Reads the file from its start, and returns its problems. It stops after the first few. */
  List<String> read(RowHandler rows) throws IOException {
    CellHandler toJson =
        (columns, cells) ->
            rows.accept(
                line,
                columns.toJson(converter.convert(cells)),
                () -> converter.formerSpellings(cells).stream().map(columns::toJson).toList());
    return pass(isCsv(file) ? text -> readCsv(text, toJson) : text -> readJsonLines(text, rows));
  }

  private List<String> pass(Pass pass) throws IOException {
    problems.clear();
    line = 0;
    try (InputStream bytes = Files.newInputStream(file);
        InputStream in =
            new BufferedInputStream(isCompressed(file) ? new GZIPInputStream(bytes) : bytes);
        BufferedReader text =
            new BufferedReader(bounded(new InputStreamReader(in, encoding.newDecoder())))) {
      in.mark(3);
      if (!encoding.equals(UTF_8) && new String(in.readNBytes(3), UTF_8).equals("\uFEFF")) {
        throw HooklineException.checkFailed(file + " says that it is UTF-8; leave out --encoding");
      }
      in.reset();
      nextLine();
      text.mark(1);
      if (text.read() != '\uFEFF') {
        text.reset();
      }
      try {
        pass.read(text);
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    } catch (CharacterCodingException e) {
      throw HooklineException.checkFailed(
          "%s is not %s text; save it as UTF-8, or name its encoding, such as --encoding windows-1252 or --encoding UTF-16"
              .formatted(file, encoding));
    } catch (ZipException | EOFException e) {
      throw HooklineException.checkFailed(
          file
              + " is incomplete or not compressed with gzip; download it again, or correct its name");
    } catch (CSVException e) {
      add(
          "a quote is not closed, or text follows it; put the cell in quotes, and double those inside");
    } catch (BadRow e) {
      add(e.getMessage());
    }
    return List.copyOf(problems);
  }

  /** Returns the columns that the last read has found, if it was a CSV file. */
  List<String> header() {
    return header;
  }

  private void readJsonLines(BufferedReader text, RowHandler rows) throws IOException {
    for (String row;
        problems.size() < MAX_PROBLEMS && (row = text.readLine()) != null;
        nextLine()) {
      try {
        if (!row.isBlank()) {
          String written = row.strip();
          String sorted = SortedJson.of(written);
          rows.accept(
              line,
              sorted.getBytes(UTF_8),
              () -> sorted.equals(written) ? List.of() : List.of(written.getBytes(UTF_8)));
        }
      } catch (BadRow e) {
        add(e.getMessage());
      }
    }
  }

  private void readCsv(BufferedReader text, CellHandler rows) throws IOException {
    String start = peek(text);
    char separator = findSeparator(text, start);
    long firstLine = line;
    // Only then, because the converter needs the spaces to find a row that was stored with them.
    boolean hasPaddedQuotes = hasPaddedQuotes(start, separator);
    CSVParser parser =
        CSVFormat.RFC4180
            .builder()
            .setDelimiter(separator)
            .setIgnoreSurroundingSpaces(hasPaddedQuotes)
            .get()
            .parse(text);
    CsvColumns columns = null;
    TitleCheck title = new TitleCheck(0, /* isHeader= */ true);
    for (Iterator<CSVRecord> records = parser.iterator();
        problems.size() < MAX_PROBLEMS && records.hasNext(); ) {
      List<String> cells = records.next().toList();
      boolean isEmpty = cells.stream().allMatch(String::isBlank);
      if (!isEmpty && columns == null) {
        columns = new CsvColumns(cells, line, separator, source, listColumns);
        header = columns.names();
        title = new TitleCheck(header.size(), header.stream().anyMatch(this::isOfSource));
      } else if (!isEmpty && !columns.isHeader(cells)) {
        try {
          columns.validate(cells);
          title.add(line, cells);
          rows.accept(columns, cells);
        } catch (BadRow e) {
          add(e.getMessage() + (problems.isEmpty() ? ". " + columns.describe() : ""));
        }
      }
      rowCharacters = 0;
      line = firstLine + parser.getCurrentLineNumber();
    }
    title.requireNoTitle();
  }

  private boolean isOfSource(String column) {
    return source.isIdOrTypeField(column) || source.isTimeField(column);
  }

  private static String peek(BufferedReader text) throws IOException {
    CharBuffer buffer = CharBuffer.allocate(8192);
    text.mark(buffer.capacity());
    while (buffer.hasRemaining() && text.read(buffer) > 0) {
      // A decompressed file may arrive in smaller pieces.
    }
    text.reset();
    return buffer.flip().toString();
  }

  /** Returns whether spaces precede an opening quote. */
  private static boolean hasPaddedQuotes(String start, char separator) {
    String emptied = start.replaceAll("\"[^\"]*\"", "\"");
    return Pattern.compile("(?m)(^|%s) +\"".formatted(Pattern.quote("" + separator)))
        .matcher(emptied)
        .find();
  }

  /**
   * Returns the most frequent separator of the first line that has one, or consumes a sep= line.
   */
  private char findSeparator(BufferedReader text, String start) throws IOException {
    if (start.lines().findFirst().orElse("").indexOf(0) >= 0) {
      throw new CharacterCodingException(); // UTF-16 without a byte order mark can be valid UTF-8
    } else if (start.matches("(?is)\"?sep=.\"?[,;\t]*[\r\n].*")) {
      text.readLine();
      nextLine();
      return start.charAt(start.indexOf('=') + 1);
    }
    Stream<String> unquoted = start.replaceAll("\"[^\"]*\"", "").lines();
    String first = unquoted.filter(row -> row.matches("(?s).*[\t;,|].*")).findFirst().orElse(",");
    return Stream.of('\t', ';', ',', '|')
        .max(Comparator.comparing(c -> first.chars().filter(found -> found == c).count()))
        .orElseThrow();
  }

  private void nextLine() {
    line++;
    rowCharacters = 0;
  }

  private void add(String problem) {
    problems.add("line " + line + ": " + problem);
  }

  /** Without a limit, an unclosed quote would read the rest of the file into memory. */
  private Reader bounded(Reader text) {
    return new FilterReader(text) {
      @Override
      public int read(char[] buffer, int offset, int length) throws IOException {
        if (rowCharacters > MAX_ROW_CHARACTERS) {
          throw new BadRow(
              "the row has more than %d characters; close its quote, or send it alone as a .json file"
                  .formatted(MAX_ROW_CHARACTERS));
        }
        int read = super.read(buffer, offset, Math.min(length, 8192));
        rowCharacters += read;
        return read;
      }
    };
  }
}
