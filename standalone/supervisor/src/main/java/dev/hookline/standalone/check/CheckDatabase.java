package dev.hookline.standalone.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.FolderListing;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.schema.Schema;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.MissingPrerequisiteException;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A scratch database, which is gone after {@link #close}. In an embedded engine it has the usual
 * name and users. On a server it has a random name, to which the users' SQL is redirected, and no
 * user is created or changed, because an installation may run there.
 */
final class CheckDatabase implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Pattern USUAL_NAME =
      Pattern.compile(
          RowComparison.SQL_TEXT + "|(?<![\\w.])(hookline)(?=(?:_own|_work)?[`\"]?\\s*\\.)");

  private final Path scratch;
  private final @Nullable EmbeddedClickHouse engine;
  private final MigrationSettings settings;
  private final Map<Path, Path> originals = new HashMap<>();

  /** The clients of the migration user, the writer and the auditor. */
  final ClickHouseClient admin;

  final ClickHouseClient writer;
  final ClickHouseClient reader;

  /** Starts an embedded engine whose files are in the scratch directory. */
  CheckDatabase(Path scratch) {
    this.scratch = scratch;
    DataDirectory home = new DataDirectory(scratch);
    try {
      engine = EmbeddedClickHouse.start(home, 0, home.backups().toString(), /* sync= */ false);
    } catch (MissingPrerequisiteException e) {
      throw HooklineException.error(e.getMessage() + "; or name a server with --clickhouse", e);
    }
    URI url = URI.create(engine.httpUrl());
    settings =
        MigrationSettings.of(
            url, MigrationSettings.MIGRATION, engine.passwordOf(Password.MIGRATION), "");
    Function<Password, ClickHouseClient> as =
        user -> client("hookline_" + user.label(), engine.passwordOf(user));
    admin = as.apply(Password.MIGRATION);
    writer = as.apply(Password.WRITER);
    reader = as.apply(Password.AUDITOR);
  }

  /** Chooses a name on a server, without contacting it. */
  CheckDatabase(Path scratch, URI url, String user, String password) {
    this.scratch = scratch;
    engine = null;
    String name = ClickHouseClient.SCRATCH_PREFIX + UUID.randomUUID().toString().replace("-", "");
    settings = MigrationSettings.of(url, user, password, "").withDatabase(name);
    admin = client(user, password);
    writer = admin;
    reader = admin.plusSetting("readonly", "2");
  }

  private ClickHouseClient client(String user, String password) {
    return new ClickHouseClient(settings.endpoint(), user, password, settings.database(), TIMEOUT);
  }

  void migrate() {
    List<Schema> withoutUsers =
        Schema.all().stream()
            .map(
                schema ->
                    new Schema(
                        schema.name(),
                        schema.migrations().stream().filter(file -> !file.needsUsers()).toList(),
                        schema.views()))
            .toList();
    new Migrator(settings, withoutUsers).migrate();
  }

  /** Returns a user's SQL with this database in place of {@code hookline} and its siblings. */
  String redirect(String sql) {
    return USUAL_NAME
        .matcher(sql)
        .replaceAll(
            match ->
                match.group(1) == null
                    ? Matcher.quoteReplacement(match.group())
                    : settings.database());
  }

  /** Returns a copy of a folder whose SQL files are redirected, without the files of some names. */
  Path redirect(Path folder, Set<String> leftOut) throws IOException {
    Path copy = Files.createTempDirectory(scratch, "copy");
    originals.put(copy, folder);
    for (Path file : FolderListing.read(List.of(folder)).entries()) {
      Path target = copy.resolve(file.getFileName());
      if (file.toString().matches("(?is).*\\.sql") && Files.isRegularFile(file)) {
        // This charset keeps every byte, so that the file's reader reports a wrong encoding.

        Files.writeString(target, redirect(Files.readString(file, ISO_8859_1)), ISO_8859_1);
      } else if (!leftOut.contains(FolderListing.name(file))) {
        Files.createSymbolicLink(target, file);
      }
    }
    return copy;
  }

  /** Returns a message with the names that the user knows. */
  String withUsualNames(String message) {
    String text = message.replace(settings.database(), MigrationSettings.DEFAULT_DATABASE);
    for (var folder : originals.entrySet()) {
      text = text.replace(folder.getKey().toString(), folder.getValue().toString());
    }
    return text;
  }

  @Override
  public void close() {
    var unused = Thread.interrupted(); // the cleanup must also run after Ctrl-C
    if (engine != null) {
      engine.kill();
      return;
    }
    ClickHouseClient server =
        new ClickHouseClient(
            settings.endpoint(), settings.user(), settings.password(), "system", TIMEOUT);
    Sql own =
        Sql.of(
            "SELECT name FROM system.databases WHERE startsWith(name, {name:String}) ORDER BY name DESC");
    for (String name : server.strings(own.bind("name", settings.database()))) {
      server.execute(Sql.of("DROP DATABASE IF EXISTS " + name + " SYNC"));
    }
  }
}
