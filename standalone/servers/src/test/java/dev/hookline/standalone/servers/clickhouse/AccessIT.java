package dev.hookline.standalone.servers.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.Password;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests what each ClickHouse user can and cannot do on the embedded engine, configured as by {@code
 * hookline up}.
 */
class AccessIT {
  private static final String CONSTRAINT_VIOLATION = "(SETTING_CONSTRAINT_VIOLATION)";
  private static final String ACCESS_DENIED = "(ACCESS_DENIED)";

  @TempDir static Path home;
  private static EmbeddedClickHouse server;
  private static RawHttp writer;
  private static RawHttp analyst;
  private static RawHttp auditor;
  private static RawHttp job;
  private static List<RawHttp> everybody;

  @BeforeAll
  static void start() {
    DataDirectory stack = new DataDirectory(home);
    server = EmbeddedClickHouse.start(stack, 0, stack.backups().toString(), /* sync= */ true);
    writer = RawHttp.writer(server);
    analyst = as(Password.ANALYST);
    auditor = as(Password.AUDITOR);
    job = as(Password.JOB);
    everybody = UsersXml.USERS.stream().map(AccessIT::as).toList();
    RawHttp migration = as(Password.MIGRATION);
    migration.ok("CREATE DATABASE hookline");
    migration.ok("CREATE TABLE hookline.notes (id UInt32) ENGINE = MergeTree ORDER BY id");
    writer.ok("INSERT INTO hookline.notes VALUES (1)");
  }

  private static RawHttp as(Password user) {
    return new RawHttp(server.port(), "hookline_" + user.label(), server.passwordOf(user));
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @Test
  void analystReadsItsDatabase() {
    assertThat(analyst.ok("SELECT id FROM hookline.notes")).isEqualTo("1");
    // The command of an erasure's mutation may quote a payload.
    assertThat(analyst.error("SELECT command FROM system.mutations")).contains(ACCESS_DENIED);
    assertThat(analyst.error("SELECT * FROM system.users")).contains(ACCESS_DENIED);
  }

  @Test
  void aStacksServerSyncsThePartsOfAllTables() {
    String sql =
        "SELECT name FROM system.merge_tree_settings WHERE name LIKE '%fsync%' AND value = '1'";
    assertThat(auditor.ok(sql).lines())
        .containsExactlyInAnyOrder(
            "fsync_after_insert", "fsync_part_directory", "min_rows_to_fsync_after_merge");
  }

  @Test
  void jobInsertsAndReads() {
    writer.ok("CREATE TABLE hookline.rows (id UInt32) ENGINE = MergeTree ORDER BY id");
    job.ok("INSERT INTO hookline.rows VALUES (7)");
    assertThat(job.ok("SELECT id FROM hookline.rows")).isEqualTo("7");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE TABLE hookline.more (id UInt32) ENGINE = Memory",
        "DROP TABLE hookline.notes",
        "TRUNCATE TABLE hookline.notes",
        "ALTER TABLE hookline.notes DELETE WHERE 1",
        "ALTER TABLE hookline.notes ADD COLUMN more UInt8",
        "DELETE FROM hookline.notes WHERE 1",
        "OPTIMIZE TABLE hookline.notes",
        "SELECT * FROM system.users",
        "SELECT * FROM system.processes"
      })
  void jobDoesNothingElse(String statement) {
    assertThat(job.error(statement)).contains(ACCESS_DENIED);
  }

  @Test
  void writerStagesAndRewritesRows() {
    List.of(
            "CREATE TABLE hookline.staged ENGINE = MergeTree ORDER BY id AS SELECT id, 'a' AS text FROM hookline.notes",
            "ALTER TABLE hookline.staged UPDATE text = 'b' WHERE 1 SETTINGS mutations_sync = 2",
            "ALTER TABLE hookline.staged DELETE WHERE 1 SETTINGS mutations_sync = 2",
            "OPTIMIZE TABLE hookline.staged FINAL")
        .forEach(writer::ok);
    assertThat(auditor.ok("SELECT count() FROM system.mutations WHERE table = 'staged'"))
        .isEqualTo("2");
    writer.ok("KILL MUTATION WHERE table = 'staged'");
    writer.ok("DROP TABLE hookline.staged SYNC");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO hookline.notes VALUES (2)",
        // ClickHouse 26.7 does not check constraints when a setting is reset.
        "INSERT INTO hookline.notes SETTINGS readonly = DEFAULT VALUES (2)",
        "CREATE TABLE hookline.more (id UInt32) ENGINE = Memory",
        "DROP TABLE hookline.notes",
        "TRUNCATE TABLE hookline.notes",
        "ALTER TABLE hookline.notes DELETE WHERE 1",
        "SYSTEM STOP MERGES hookline.notes",
        "SYSTEM STOP LISTEN HTTP",
        "DROP FUNCTION formatRow"
      })
  void readersChangeNothing(String statement) {
    for (RawHttp reader : List.of(analyst, auditor)) {
      assertThat(reader.error(statement)).containsAnyOf(ACCESS_DENIED, "(READONLY)");
    }
    assertThat(writer.ok("SELECT count() FROM hookline.notes")).isEqualTo("1");
  }

  /** The file is inside the engine's data directory, so the sandbox does not protect it. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT file('%s')                                                  | is disabled
          SELECT file('%s') SETTINGS enable_analyzer = 0                     | is disabled
          SELECT arrayMap(file, ['%s'])                                      | is disabled
          SELECT * FROM file('%s', LineAsString)                             | ACCESS_DENIED
          DESCRIBE file('%s', CSVWithNames)                                  | ACCESS_DENIED
          SELECT * FROM `%s`                                                 | ACCESS_DENIED
          SELECT 1 FORMAT Template SETTINGS format_template_row = '%s'       | CONSTRAINT_VIOLATION
          SELECT 1 FORMAT Template SETTINGS format_template_resultset = '%s' | CONSTRAINT_VIOLATION
          SELECT 1 FORMAT Protobuf SETTINGS format_schema = '%s:A'           | CONSTRAINT_VIOLATION
          SELECT (SELECT formatRow('Template', 1) SETTINGS format_template_row = '%s') | Lambda
          """)
  void readingFilesIsRejected(String query, String error) throws IOException {
    Path file = Files.writeString(home.resolve("clickhouse/data/private.csv"), "top-secret");
    for (Password name : UsersXml.USERS) {
      // The writer has the grant, to list the backups.
      if (name != Password.WRITER || !error.equals("ACCESS_DENIED")) {
        assertThat(as(name).error(query.formatted(file)))
            .contains(error)
            .doesNotContain("top-secret");
      }
    }
  }

  @Test
  void jobSeesTheAgeOfParts() {
    assertThat(job.ok("SELECT max(modification_time) > 0 FROM system.parts")).isEqualTo("1");
  }

  @Test
  void nobodyCanUseTheQueryConditionCache() {
    for (Password name :
        List.of(Password.JOB, Password.WRITER, Password.AUDITOR, Password.ANALYST)) {
      assertThat(as(name).error("SELECT 1 SETTINGS use_query_condition_cache = 1"))
          .contains("CONSTRAINT_VIOLATION");
    }
  }

  @Test
  void writerReadsNoFileOutsideTheSandbox() throws IOException {
    assumeFalse(Files.readString(server.log()).contains("no Landlock"));
    Path file = Files.writeString(home.resolve("outside.txt"), "top-secret");
    assertThat(writer.error("SELECT * FROM file('" + file + "', LineAsString)"))
        .contains("Permission denied");
  }

  @Test
  void nobodyWritesFiles() {
    Path file = home.resolve("clickhouse/data/written");
    for (RawHttp user : everybody) {
      assertThat(user.error("SELECT 1 INTO OUTFILE '" + file + "'")).contains("NOT_ALLOWED");
      assertThat(user.error("INSERT INTO FUNCTION file('" + file + "', CSV) SELECT 1"))
          .contains(ACCESS_DENIED);
      assertThat(user.error("CREATE TABLE hookline.f (a Int8) ENGINE = File(CSV, '" + file + "')"))
          .contains(ACCESS_DENIED);
      assertThat(user.error("SELECT 1 AS a FORMAT Protobuf", "output_format_schema=" + file))
          .contains(CONSTRAINT_VIOLATION);
      assertThat(user.error("SELECT 1", "input_format_record_errors_file_path=" + file))
          .contains(CONSTRAINT_VIOLATION);
    }
    assertThat(file).doesNotExist();
  }

  /** The engine creates the SQLite file before it checks the grant. Only the sandbox stops that. */
  @Test
  void sandboxProtectsFilesOutsideTheDataDirectory() throws IOException {
    assumeFalse(Files.readString(server.log()).contains("no Landlock"));
    Path file = home.resolve("outside.db");
    analyst.error("DESCRIBE sqlite('" + file + "', 't')");
    assertThat(file).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "url('http://%s/ping')",
        "s3('http://%s/bucket/key')",
        "remote('%s', system.one)",
        "mysql('%s', 'd', 't', 'u', 'p')",
        "postgresql('%s', 'd', 't', 'u', 'p')"
      })
  void nobodySendsRequests(String function) {
    String table = function.formatted("127.0.0.1:" + server.port());
    for (RawHttp user : everybody) {
      assertThat(user.error("SELECT * FROM " + table)).contains(ACCESS_DENIED);
      assertThat(user.error("DESCRIBE " + table)).contains(ACCESS_DENIED);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "readonly=0",
        "max_execution_time=0",
        "max_execution_time=601",
        "max_memory_usage=0",
        "max_memory_usage=4000000001",
        "max_untracked_memory=4000000001"
      })
  void readersCannotRaiseLimits(String setting) {
    assertThat(
            List.of(
                auditor.error("SELECT 1", setting),
                analyst.error("SELECT 1", setting),
                analyst.error("SELECT 1 SETTINGS " + setting),
                analyst.error("SET " + setting, "session_id=" + setting.hashCode())))
        .allSatisfy(error -> assertThat(error).containsAnyOf(CONSTRAINT_VIOLATION, "(READONLY)"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"workload = 'unlimited'", "profile = 'default'"})
  void analystCannotLeaveItsWorkload(String setting) {
    assertThat(analyst.error("SELECT 1 SETTINGS " + setting)).contains(CONSTRAINT_VIOLATION);
  }

  @Test
  void onlyTheQueriesOfTheAnalystShareAMemoryLimit() {
    String query = "SELECT getSetting('max_memory_usage_for_user')";

    assertThat(analyst.ok(query)).isEqualTo(Long.toString(EmbeddedClickHouse.maxAnalystMemory()));
    assertThat(analyst.error("SELECT 1 SETTINGS max_memory_usage_for_user = 0"))
        .contains(CONSTRAINT_VIOLATION);
    assertThat(List.of(job.ok(query), writer.ok(query), auditor.ok(query))).containsOnly("0");
  }

  @Test
  void anotherProfileKeepsTheLimits() {
    String profile = "profile=hookline_writer";
    assertThat(
            analyst.ok("SELECT getSetting('max_execution_time'), getSetting('readonly')", profile))
        .isEqualTo("600\t2");
    assertThat(analyst.error("SELECT 1 SETTINGS max_execution_time = 0", profile))
        .contains(CONSTRAINT_VIOLATION);
  }

  @Test
  void analystLowersLimitsAndASubqueryCannotRaiseThem() {
    String query =
        "SELECT (SELECT groupArray(number) FROM numbers(9e6) SETTINGS max_memory_usage = 0)";
    assertThat(analyst.error(query, "max_memory_usage=20000000")).contains("MEMORY_LIMIT_EXCEEDED");
  }

  @ParameterizedTest
  @CsvSource({
    "hookline_writer, wrong, AUTHENTICATION_FAILED",
    "hookline_analyst, '', AUTHENTICATION_FAILED",
    "default, '', USER_SESSION_LIMIT_EXCEEDED"
  })
  void rejectsOtherCredentials(String user, String password, String error) {
    assertThat(new RawHttp(server.port(), user, password).error("SELECT 1")).contains(error);
  }

  @ParameterizedTest
  @CsvSource({"Origin, https://example.org", "Origin, null", "Sec-Fetch-Site, cross-site"})
  void rejectsRequestsFromWebPages(String header, String value) {
    var drop = writer.request().POST(BodyPublishers.ofString("DROP TABLE hookline.notes"));
    assertThat(RawHttp.send(drop.header(header, value)).statusCode()).isEqualTo(403);
    assertThat(writer.ok("EXISTS hookline.notes")).isEqualTo("1");
  }

  @Test
  void servesTheSqlEditorAndItsOwnQueries() throws IOException {
    String host = " HTTP/1.1\r\nHost: localhost";
    assertThat(analyst.exchange("GET /play" + host + "\r\nSec-Fetch-Site: cross-site", ""))
        .startsWith("HTTP/1.1 200");
    String query =
        "GET /?query=SELECT+1" + host + "\r\nOrigin: http://localhost\r\nSec-Fetch-Site: ";
    assertThat(analyst.exchange(query + "same-origin", "")).startsWith("HTTP/1.1 200");
    assertThat(analyst.exchange(query + "same-site", "")).startsWith("HTTP/1.1 403");
    assertThat(analyst.exchange(query + "cross-site", "")).startsWith("HTTP/1.1 403");
  }

  @Test
  void theSqlEditorRunsOnlyItsOwnScriptAndReachesNoOtherServer() throws NoSuchAlgorithmException {
    HttpResponse<String> page =
        RawHttp.send(HttpRequest.newBuilder(URI.create(server.httpUrl() + "/play")));
    byte[] script =
        page.body()
            .replaceFirst("(?s).*?<script[^>]*>(.*?)</script>.*", "$1")
            .getBytes(StandardCharsets.UTF_8);
    String hash =
        Base64.getEncoder().encodeToString(MessageDigest.getInstance("SHA-256").digest(script));
    assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
        .startsWith(
            "default-src 'none'; connect-src 'self'; script-src 'wasm-unsafe-eval' 'sha256-"
                + hash
                + "';");
  }

  @Test
  void rejectsForeignHostNames() throws IOException {
    String request = "GET /?query=SELECT+1 HTTP/1.1\r\nHost: ";
    assertThat(writer.exchange(request + "localhost", "")).startsWith("HTTP/1.1 200");
    assertThat(writer.exchange(request + "localhost.example.org", "")).startsWith("HTTP/1.1 404");
    // After DNS rebinding, a foreign page has the same origin as the server.
    assertThat(writer.exchange(request + "example.org\r\nSec-Fetch-Site: same-origin", ""))
        .startsWith("HTTP/1.1 404");
  }

  @Test
  void listensOnOneLoopbackAddress() {
    assertThatThrownBy(
            () ->
                new Socket(InetAddress.getByAddress(new byte[] {127, 0, 0, 2}), server.port())
                    .close())
        .isInstanceOf(ConnectException.class);
  }

  @Test
  void onlyTheOwnerReadsABackup() throws IOException {
    Path backup = Path.of(server.backupLocation(), "notes");
    writer.ok("BACKUP TABLE hookline.notes TO File('" + backup + "')");
    assertThat(Files.getPosixFilePermissions(backup))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
  }

  @Test
  void keepsPasswordsOutOfFilesAndOutOfTheProcess() throws IOException {
    Path directory = home.resolve("clickhouse");
    Path process = Path.of("/proc", Long.toString(server.pid()));
    assertThat(Files.getPosixFilePermissions(directory))
        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    for (Path file : List.of(directory.resolve("conf/users.xml"), process.resolve("cmdline"))) {
      assertThat(Files.readString(file))
          .doesNotContain(server.writerPassword(), server.analystPassword());
    }
    assertThat(Files.readString(process.resolve("environ"))).isEqualTo("TZ=UTC\0LC_ALL=C.UTF-8\0");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CREATE ROW POLICY p ON d.t USING 0 TO hookline_analyst",
        "CREATE USER IF NOT EXISTS u IDENTIFIED WITH sha256_hash BY 00 SETTINGS max_threads MAX 2"
      })
  void failsOnARestrictionThatItCannotConvert(String statement) {
    assertThatThrownBy(
            () -> UsersXml.convert(UsersXml.statements("d", Password::label) + statement))
        .hasMessageStartingWith("cannot convert to users.xml");
  }
}
