package dev.hookline.cli.send;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installations;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.gateway.DeliveryResponse;
import dev.hookline.config.ConnectionStore;
import dev.hookline.provider.custom.CustomProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SendExportTest {

  private static final String SOURCE = "each: ., id: id, time: at, redact: [email]";
  private static final String CSV =
      "id,at,buyer\nA-1,1772616600,\"Zoë, Ltd\"\nA-2,1772616601,\"two\nlines\"\nA-3,1772616602,\n";
  private static final String JSON =
      """
      {"at":"1772616600","buyer":"Zoë, Ltd","id":"A-1"}
      {"at":"1772616601","buyer":"two\\nlines","id":"A-2"}
      {"at":"1772616602","buyer":null,"id":"A-3"}
      """;

  @TempDir private Path directory;
  private RecordingGateway gateway;

  @BeforeEach
  void start() throws IOException {
    gateway = new RecordingGateway();
    describe(SOURCE);
  }

  @AfterEach
  void stop() {
    gateway.close();
  }

  private void describe(String source) throws IOException {
    ConnectionStore.writeFile(
        new ConnectionStore(directory.resolve("connections"))
            .file(new ConnectionStore.Key("acme", "custom-shop"), "yaml"),
        "webhook: {secrets: [0123456789abcdef0123456789abcdef]}\ndescription: {signature: token, %s}"
            .formatted(source));
  }

  private CommandRun send(String name, String text, String... options) throws IOException {
    return send(name, text.getBytes(UTF_8), options);
  }

  private CommandRun send(String name, byte[] content, String... options) throws IOException {
    Path file = Files.write(directory.resolve(name), content);
    return CommandRun.of(
        directory,
        environment(),
        Stream.concat(
                Stream.of("send", "--source=shop", "--no-compare", "--body=" + file),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private Map<String, String> environment() {
    return Map.of(
        "HOOKLINE_GATEWAY", gateway.address(),
        "HOOKLINE_CLICKHOUSE", gateway.emptyClickHouse(),
        "HOOKLINE_ANALYST_PASSWORD", "unused",
        "HOOKLINE_CONNECTIONS", directory.resolve("connections").toString(),
        "HOOKLINE_INSTALLATION", Installations.FILE.toString());
  }

  private List<String> bodies() {
    return gateway.requests().stream().map(request -> new String(request.body(), UTF_8)).toList();
  }

  private static String rows(int count, IntFunction<String> row) {
    return IntStream.range(0, count)
        .mapToObj(row)
        .collect(Collectors.joining("\n", "id,at,x\n", ""));
  }

  static Stream<Arguments> savedFiles() {
    String semicolons = CSV.replaceAll(",(?! )", ";");
    return Stream.of(
        arguments("a.csv", CSV),
        arguments("a.CSV", "\uFEFF" + semicolons.replaceAll("(?<!two)\n", "\r\n") + ";;\r\n"),
        arguments("a.csv", "sep=;\n" + semicolons),
        arguments("a.tsv", semicolons.replace(';', '\t')),
        arguments("a.csv", semicolons.replace(';', '|')),
        arguments("a.csv", "\n,,\n" + CSV.replace("A-3", "\nid,at,buyer\nA-3")),
        arguments("a.csv", CSV.replaceAll("(?<!two)\n", ",\n").replace(",at,", ", at\u00A0,")),
        arguments("a.csv", CSV.replaceAll(",(?! )", " , ")),
        arguments("a.csv", CSV.replace("A-", "\u00A0A-").replace("Ltd", "Ltd ")),
        arguments("a.NDJSON", "\uFEFF" + JSON.replace("\n", "\r\n\r\n")));
  }

  @ParameterizedTest
  @MethodSource("savedFiles")
  void aFileGivesTheSameBytesHoweverItWasSaved(String name, String text) throws IOException {
    CommandRun run = send(name, text);
    assertThat(bodies()).as(run.err()).containsExactly(JSON);
    assertThat(run.out()).contains("acme:custom-shop: 3 accepted, 0 duplicates");
  }

  static Stream<Arguments> badFiles() {
    return Stream.of(
        arguments(CSV + ",1772616600,x", "line 6: .*no value in 'id'"),
        arguments(CSV + "A 4,1772616600,x", "line 6: .*without spaces.*'A 4'"),
        arguments(CSV + "\nA-4,01/02/2024,x", "line 7: .*'01/02/2024' in 'at'.*timeFormat"),
        arguments("sep=,\n" + CSV + "A-4,4.3.26 09:30,x", "line 7: .*'4.3.26 09:30'"),
        arguments(CSV + "A-4,2026-03-04 09:30,x", "line 6: .*timeZone"),
        arguments(CSV + "A-4,1772616600", "line 6: the row has 2 cells"),
        arguments(CSV + "A-4,1772616600,x,y", "line 6: the row has 4 cells"),
        arguments(CSV + "A-1,1772616600,other", "line 6: the id 'A-1' is also in line 2"),
        arguments(CSV + "A-4,1772616600,\"x\nA-5,1772616600,y", "line 6: a quote is not closed"),
        arguments("Orders\n" + CSV, "line 2: .*title above the header"),
        arguments("Orders,,\n" + CSV, "line 2: .*title above the header"),
        arguments("Report,Orders\nAuthor,Ann\n" + CSV, "line 2: .*line 1.*Report, Orders"),
        arguments("id,at,id\n1,2,3", "line 1: .*two columns 'id'"),
        arguments("id,at,E-Mail\n1,1772616600,a", "line 1: .*hides 'email'.*'E-Mail'"),
        arguments("id,at,x\n1,1772616600,1.250", "line 2: '1.250'.*--decimal-point.*--text"),
        arguments("id;at;x\n1;1772616600;12,50", "line 2: '12,50'.*--decimal-comma"),
        arguments("id,at,x\n1,1772616600,\"1,250.00\"", "line 2: '1,250.00'.*--decimal-point"),
        arguments(CSV + "at,id,buyer", "line 6: a second header"),
        arguments(CSV + "1.23457E+15,1772616600,x", "line 6: .*rounded the id"),
        arguments("id\tat\tx\n1\t1772616600\t\"a\n2\t1772616600\tb\"", "line 2: .*swallowed"),
        arguments("id,at,hookline_id\n1,1772616600,2", "line 2: .*'hookline_id' is reserved"),
        arguments("id,at\n1@occurrence-2,1772616600", "line 2: .*ends like"),
        arguments(CSV + "Total,,3", "line 6: .*no value in 'at'.*totals"),
        arguments("id,at\n", "no rows"));
  }

  @ParameterizedTest
  @MethodSource("badFiles")
  void aBadRowIsNamedByItsLineAndNothingIsSent(String text, String message) throws IOException {
    CommandRun run = send("a.csv", text);
    assertThat(run.err()).containsPattern(message).contains("nothing was sent");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(bodies()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Sales,Q1 2026;item,price;Cup,80;Mug,95.5",
        "Sales,Sales;item,day;Cup,2026-03-04T09:00:00Z;Mug,;Pot,2026-03-05T09:00:00Z",
        "Report,Buyers;Author,Ann;name,contact;Bo,b@example.org;Cy,c@example.org;Di,d@example.org"
      })
  void aTitleThatFillsEveryColumnIsRefused(String lines) throws IOException {
    describe("each: .");
    CommandRun run = send("a.csv", lines.replace(';', '\n'));
    assertThat(run.err()).containsPattern("line [23] looks like the header.*title");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(bodies()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "item,price;Cup,n/a;Mug,95;Pot,80",
        "item,price;Mug,95;Cup,free;Pot,80",
        "ref,owner;main,Ann;v1,Bo;v2,Cy",
        "setting,value;mode,fast;retries,3"
      })
  void aTextInTheFirstRowIsNoHeader(String lines) throws IOException {
    describe("each: .");
    CommandRun run = send("a.csv", lines.replace(';', '\n'));
    assertThat(run.exitCode()).as(run.err()).isZero();
  }

  @Test
  void aLineThatIsNoObjectOrIsTooLongIsNamed() throws IOException {
    assertThat(send("a.jsonl", JSON + "[]\n{\n" + "x".repeat(9 << 20)).err())
        .contains(
            "line 4: the JSON must be", "line 5: not well-formed", "line 6: the row has more");
    assertThat(bodies()).isEmpty();
  }

  @Test
  void anAmbiguousFileLoadsWithItsOption() throws IOException {
    assertThat(send("a.csv", CSV.getBytes(ISO_8859_1)).err()).contains("not UTF-8", "--encoding");
    assertThat(send("a.csv", "id,at\n".getBytes(UTF_16LE)).err()).contains("not UTF-8");
    send("a.csv", CSV.getBytes(ISO_8859_1), "--encoding=windows-1252");
    assertThat(bodies()).containsExactly(JSON);
    assertThat(send("a.csv", "id;at;x\n1;1772616600;1.250", "--decimal-point").exitCode()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Customer.Phone", "customer.phone", "customer_phone", "phone"})
  void aColumnThatANestedPathSeemsToHideIsRefused(String column) throws IOException {
    describe("each: ., id: id, redact: [customer.phone]");
    assertThat(send("a.csv", "id," + column + "\n1,555").err()).contains("hides 'customer.phone'");
    assertThat(bodies()).isEmpty();
  }

  @Test
  void aByteOrderMarkIsNeverTakenForText() throws IOException {
    String file = "\uFEFF\"id\",at\n1,1772616600\n";
    assertThat(send("a.csv", file, "--encoding=windows-1252").err()).contains("leave out");
    send("a.csv", file + file.replace("1,", "2,"));
    assertThat(bodies()).singleElement().asString().hasLineCount(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      --decimal-comma | -2.942,50         | -2942.50
      --decimal-comma | 1 250,5           | 1250.5
      --decimal-comma | 1.250,0           | 1250.0
      --decimal-comma | 1.25              | 1.25
      --decimal-comma | 007,5             | 007,5
      --decimal-point | 1,250.00          | 1250.00
      --decimal-point | 1.250             | 1.250
      --decimal-point | 12,50             | 12,50
      --decimal-point | 4.3.2026 9:30     | 2026-03-04 09:30
      --decimal-point | 24.12.2026        | 2026-12-24
      --decimal-point | 12.24.2026        | 12.24.2026
      """)
  void aCellGetsTheSpellingThatTablesRead(String option, String cell, String stored)
      throws IOException {
    send("a.csv", "id;at;x\n1;1772616600;" + cell, option);
    assertThat(bodies()).singleElement().asString().contains("\"x\":\"" + stored + "\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      --decimal-point | 1.287,29  | --decimal-comma
      --decimal-point | 12,50     | --decimal-comma
      --decimal-comma | 1,287.29  | --decimal-point
      --decimal-comma | 1.25      | --decimal-point
      """)
  void anAmbiguousNumberIsRefusedIfAnotherContradictsTheOption(
      String option, String cell, String other) throws IOException {
    for (String cells : List.of(cell + ";1.250", "1.250;" + cell)) {
      CommandRun run = send("a.csv", "id;at;x;y\n1;1772616600;" + cells, option);
      assertThat(run.err())
          .contains("'" + cell + "' in the column", "'1.250'", other, "nothing was sent");
    }
    assertThat(bodies()).isEmpty();
  }

  @Test
  void aVersionDoesNotContradictAnOptionThatAnotherNumberConfirms() throws IOException {
    send(
        "a.csv",
        "id;at;version;x\n1;1772616600;1.25;1.250\n2;1772616600;;12,50",
        "--decimal-comma");
    assertThat(bodies()).singleElement().asString().contains("\"1.25\"", "\"1250\"", "\"12.50\"");
  }

  /** Sends a file whose x column has these cells, which are separated by semicolons. */
  private CommandRun sendColumn(String cells, String options) throws IOException {
    List<String> column = List.of(cells.split(";", -1));
    String text = rows(column.size(), n -> n + ",1772616600,\"" + column.get(n) + "\"");
    return send("a.csv", text, options.split(" "));
  }

  private String storedColumn() {
    return Pattern.compile("\"x\":(?:\"(.*?)\"|null)")
        .matcher(String.join("", bodies()))
        .results()
        .map(cell -> Objects.toString(cell.group(1), ""))
        .collect(Collectors.joining(";"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      --decimal-comma | 192.168.100.200;192.168.1.20
      --decimal-comma | 192.168.100.200;192.168.100.201
      --decimal-comma | 192.168.100.200;0;unknown
      --decimal-comma | +49 171 234 567;+49 171 234 568
      --decimal-comma | 171 234 567;0171 234567
      --decimal-comma | 1.100;1.2.3
      --json          | 1.100;1.2.3
      --decimal-comma | 110 001;01067
      --decimal-comma | 007;0042
      --decimal-point | 100,200;1,2,3
      --decimal-comma --text=x | 1,50;1.250;24.12.2026
      --text=x        | 1,50;1.250;24.12.2026
      """)
  void aColumnOfTextStaysAsItIs(String options, String cells) throws IOException {
    CommandRun run = sendColumn(cells, options);
    assertThat(storedColumn()).as(run.err()).isEqualTo(cells);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      --decimal-comma             | 1.250;;-3,5           | 1250;;-3.5
      --decimal-comma             | 1.250;980             | 1250;980
      --decimal-point             | 1,250;0.5             | 1250;0.5
      --json                      | 24.12.2026;2026-12-25 | 2026-12-24;2026-12-25
      --decimal-comma --convert=x | 1.250;2.500           | 1250;2500
      --decimal-comma --convert=x | 1,50;n/a              | 1.50;n/a
      --convert=x                 | 24.12.2026;open       | 2026-12-24;open
      """)
  void aColumnOfAmountsOrDatesIsConvertedAndNamed(String options, String cells, String stored)
      throws IOException {
    CommandRun run = sendColumn(cells, options);
    assertThat(storedColumn()).as(run.err()).isEqualTo(stored);
    assertThat(run.err()).contains("the column 'x' is converted");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      --decimal-comma | 1.100;2.250             | 2
      --decimal-comma | 110 001;560 001;560002  | 2
      --decimal-point | 100,200;300,400         | 2
      --decimal-comma | 1,50;2;call back        | 4
      --decimal-comma | 1,50;192.168.100.200    | 3
      --decimal-comma | 1,50;1.25               | 3
      --decimal-comma | 1.250;5;n/a             | 4
      --decimal-comma | 1,50;24.12.2026         | 3
      --json          | 1.2.2026;12.24.2026     | 3
      --json          | 1.2.2026;1.2.3          | 3
      """)
  void aMixedOrAmbiguousColumnIsRefusedWithTheWayOut(String options, String cells, int line)
      throws IOException {
    CommandRun run = sendColumn(cells, options);
    assertThat(run.err()).contains("line " + line, "column 'x'", "--text 'x'", "--convert 'x'");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(bodies()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id: x",
        "id: [id, x]",
        "id: 'y|x'",
        "id: id, type: x",
        "id: id, hash: [x]",
        "id: id, hash: ['**.x']"
      })
  void anIdATypeOrAHashedValueIsNeverConverted(String source) throws IOException {
    describe("each: ., " + source);
    sendColumn("1,50;1.250", "--decimal-comma");
    sendColumn("1,50;1.250", "--json");
    sendColumn("24.12.2026", "--json");
    assertThat(sendColumn("1,50", "--decimal-comma --convert=x").err()).contains("never converted");
    assertThat(storedColumn()).isEqualTo("1,50;1.250;1,50;1.250;24.12.2026");
  }

  @Test
  void theTimeIsMadeReadableEvenIfItIsPartOfTheId() throws IOException {
    describe("each: ., id: [id, x], time: x, timeZone: UTC");
    sendColumn("24.12.2026;1772616600", "--json");
    assertThat(storedColumn()).isEqualTo("2026-12-24;1772616600");
  }

  @Test
  void aCompressedFileLoadsUnlessItIsIncomplete() throws IOException {
    var packed = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(packed)) {
      out.write(CSV.getBytes(UTF_8));
    }

    assertThat(send("a.csv.gz", Arrays.copyOf(packed.toByteArray(), packed.size() - 9)).err())
        .contains("incomplete");
    assertThat(send("a.csv.gz", CSV).err()).contains("not compressed");
    send("a.csv.GZ", packed.toByteArray());
    assertThat(bodies()).containsExactly(JSON);
  }

  @Test
  void repeatedColumnsBecomeAListWhateverTheirNumber() throws IOException {
    describe("each: ., id: id");
    send("a.csv", "id,x,x,x\n1,a,,c\n2,a,,\n3,,,");
    send("a.csv", "id,x\n2,a\n3,", "--list=x");

    String shorter = "{\"id\":\"2\",\"x\":[\"a\"]}\n{\"id\":\"3\",\"x\":null}\n";
    assertThat(bodies())
        .containsExactly("{\"id\":\"1\",\"x\":[\"a\",null,\"c\"]}\n" + shorter, shorter);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      time: at                        | 04/May/26 12:10 AM;6/Jun/26 17:05 | 2026-05-04 00:10;2026-06-06 17:05
      time: at                        | May 4, 2026 1:02:03 pm;2026-05-05 | 2026-05-04 13:02:03;2026-05-05
      time: at                        | 2026/5/4;2026-05-04 9:00          | 2026-05-04;2026-05-04 09:00
      time: at                        | 04-May-26;04-May-65               | 04-May-26;04-May-65
      time: at                        | 4 May 2026;soon                   | 4 May 2026;soon
      time: at                        | 5/6/2026;5/19/2026                | 5/6/2026;5/19/2026
      time: x                         | 5/6/2026 14:00;5/19/2026          | 2026-05-06 14:00;2026-05-19
      time: x                         | 5/6/2026;19/5/2026                | 2026-06-05;2026-05-19
      time: x, timeFormat: M/d/yy     | 5/6/26;2026-05-07                 | 2026-05-06;2026-05-07
      time: x, timeFormat: MM.dd.yyyy | 05.06.2026                        | 2026-05-06
      time: at, timeFormat: d/M/yyyy  | 5/6/2026                          | 2026-06-05
      time: at, timeFormat: ddMMyy    | 110526                            | 110526
      """)
  void aColumnOfTimesIsConvertedIfItsFormIsCertain(String time, String cells, String stored)
      throws IOException {
    describe("each: ., id: id, timeZone: UTC, " + time);

    CommandRun run = sendColumn(cells, "--json");

    assertThat(storedColumn()).as(run.err()).isEqualTo(stored);
  }

  @Test
  void aTimeThatContradictsTheStatedFormatIsRefusedAndNamesIt() throws IOException {
    describe("each: ., id: id, timeZone: UTC, time: x, timeFormat: d/M/yyyy");

    assertThat(sendColumn("5/19/2026", "--json").err()).contains("'timeFormat' d/M/yyyy,");
    assertThat(bodies()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"5/6/2026;6/5/2026", "5/19/2026;19/5/2026", "26/05/04", "31/Apr/26"})
  void anAmbiguousTimeIsRefusedAndNamesTheSetting(String cells) throws IOException {
    describe("each: ., id: id, timeZone: UTC, time: x");

    assertThat(sendColumn(cells, "--json").err()).contains("line 2", "'timeFormat'");
    assertThat(bodies()).isEmpty();
  }

  @Test
  void anOptionMustNameAColumnOnce() throws IOException {
    assertThat(sendColumn("1", "--text=X").err()).contains("no column 'X'");
    assertThat(sendColumn("1", "--text=x --convert=x").err()).contains("only one of");
    assertThat(bodies()).isEmpty();
  }

  @Test
  void withoutDeletionsTheirCheckCostsOneQueryAndTheRetentionAnother() throws IOException {
    send("a.csv", rows(30_000, n -> n + ",1772616600,"));
    assertThat(gateway.queries()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"id: id", "each: data", "each: ., time: 'header:Date'"})
  void aSourceThatCannotLoadRowsIsRefusedWithTheWayOut(String source) throws IOException {
    describe(source);
    assertThat(send("a.csv", CSV).err()).contains("each: .", "connect custom");
    assertThat(bodies()).isEmpty();
  }

  @Test
  void identicalRowsWithAnIdCountOnceAndAreReported() throws IOException {
    CommandRun run = send("a.csv", CSV + "A-3,1772616602,\n");

    assertThat(run.err()).contains("line 6 repeats line 5, and counts once");
    assertThat(run.out()).contains("3 accepted, 1 duplicates");
    assertThat(run.exitCode()).isZero();
  }

  @Test
  void aBatchHasNoMoreMonthsThanTheGatewayTakesAndIsRetriedAfterA429() throws IOException {
    gateway.enqueueStatuses(429);
    String text = rows(200, n -> n + "," + YearMonth.of(2000, 1).plusMonths(n) + "-01T00:00:00Z,");
    assertThat(send("a.csv", text).out()).contains("200 accepted");
    assertThat(bodies()).map(body -> body.lines().count()).containsExactly(132L, 132L, 68L);
  }

  @Test
  void aRefusalNamesItsLinesAndWhatWasLoaded() throws IOException {
    gateway.enqueueStatuses(200, 200, 413);
    CommandRun run =
        send("a.csv", rows(6000, n -> n + ",1772616600," + "x".repeat(n == 5500 ? 1 << 20 : 1)));
    assertThat(run.err()).contains("lines 5502 to 5502", "5500 of 6000 rows");
    assertThat(run.exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "503, 1", "429, 20", "401, 0"})
  void theWaitForTheGatewayEnds(int status, int minutes) throws Exception {
    List<Duration> waits = new ArrayList<>();
    Sleeper sleeper =
        new Sleeper() {
          @Override
          public long nanoTime() {
            return waits.stream().mapToLong(Duration::toNanos).sum();
          }

          @Override
          public void sleep(Duration duration) {
            waits.add(duration);
          }
        };
    var provider =
        (CustomProvider)
            Installations.of(environment())
                .organisation("acme", environment())
                .provider("custom-shop")
                .orElseThrow();
    Path file = Files.writeString(directory.resolve("a.csv"), CSV);
    PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, UTF_8);
    var check = new ExportCheck(provider, null, Optional.empty());
    var clickHouse = Installations.of(environment()).analyst();
    ExportLoader loader =
        new ExportLoader(
            new ExportReader(
                file,
                UTF_8,
                provider,
                List.of(),
                new CellConverter(provider, CellNotation.UNKNOWN, List.of(), List.of())),
            check,
            new ExportPlan(
                check,
                new StoredRows(clickHouse, () -> {}, "acme", provider.name()),
                new SendFilter(new EventLookup(clickHouse, "acme", provider.name())),
                ExportPlan.Mode.NO_COMPARE),
            body -> new DeliveryResponse(status, ""),
            new Terminal(nowhere, nowhere, false, 0),
            sleeper);
    loader.check();
    assertThat(loader.send().orElseThrow().status()).isEqualTo(status);
    assertThat(Duration.ofNanos(sleeper.nanoTime()).toMinutes()).isEqualTo(minutes);
  }
}
