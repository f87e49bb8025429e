package dev.hookline.maintenance.deletion;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.MutationRunner;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.DurableFile;
import dev.hookline.maintenance.ErasureDirectory;
import dev.hookline.schema.DeletedRows;
import dev.hookline.schema.Deletion;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps each deletion in ClickHouse, and as a file in the directory. A file has the record in its
 * first line, and then its rows of {@code deleted_events}.
 */
final class DeletionStore {
  private static final String FOLDER = "deletions";
  private static final int ROWS_PER_INSERT = 500_000;

  private record Listed(UUID deletion, long events, boolean isOld) {}

  private final ClickHouseClient writer;
  private final ErasureDirectory directory;

  DeletionStore(ClickHouseClient writer, ErasureDirectory directory) {
    this.writer = writer;
    this.directory = directory;
  }

  /**
   * Lists events for a record that does not exist yet, which has no effect until {@link #add}.
   *
   * @param hashes selects {@link DeletedRows.Columns#hashes}
   * @return the id for that record
   */
  UUID list(Sql hashes) {
    UUID id = writer.one(Sql.of("SELECT generateUUIDv7()"), UUID.class);
    writer.execute(
        Sql.of("INSERT INTO deleted_events SELECT *, toUUID('" + id + "') FROM (${hashes})")
            .with("hashes", hashes));
    return id;
  }

  long count(UUID id) {
    Sql count = Sql.of("SELECT count() FROM deleted_events FINAL WHERE deletion = {id:UUID}");
    return writer.one(count.bind("id", id), Long.class);
  }

  void unlist(List<UUID> ids) {
    if (!ids.isEmpty()) {
      new MutationRunner(writer, "deleted_events").delete(isIn("deletion", ids));
    }
  }

  /** Records a deletion for good. */
  void add(Deletion deletion) {
    write(deletion);
    insert(deletion);
  }

  /** Returns the ids of the records in the directory. */
  Set<UUID> files() {
    return directory.read(FOLDER, DeletionStore::idsIn).orElse(Set.of());
  }

  private static Set<UUID> idsIn(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("[0-9a-f-]{36}[.]tsv"))
          .map(name -> UUID.fromString(name.substring(0, 36)))
          .collect(Collectors.toSet());
    }
  }

  /** Copies missing records both ways, drops the replaced ones, and returns the others. */
  DeletedRows synchronize() {
    List<Deletion> all = new ArrayList<>(DeletedRows.read(writer).deletions());
    Set<UUID> inTable = all.stream().map(Deletion::id).collect(Collectors.toSet());
    Set<UUID> inFiles = files();
    inFiles.stream()
        .filter(id -> !inTable.contains(id))
        .forEach(id -> load(id).ifPresent(all::add));
    List<Deletion> kept =
        all.stream().filter(one -> all.stream().noneMatch(other -> other.replaces(one))).toList();
    kept.stream().filter(deletion -> !inFiles.contains(deletion.id())).forEach(this::write);
    drop(all.stream().filter(one -> !kept.contains(one)).map(Deletion::id).toList());
    return new DeletedRows(writer.database(), kept);
  }

  /**
   * Completes the lists that a backup has caught half-way, and removes those that a killed command
   * or a dropped record has left for a day.
   */
  void repairLists(DeletedRows recorded) {
    Map<UUID, Listed> lists = new HashMap<>();
    writer.forEach(
        Sql.of(
            """
            SELECT deletion, count() AS events, toBool(UUIDv7ToDateTime(deletion) < now() - INTERVAL 1 DAY) AS is_old
            FROM deleted_events FINAL GROUP BY deletion"""),
        Listed.class,
        list -> lists.put(list.deletion(), list));
    for (Deletion deletion : recorded.deletions()) {
      Listed list = lists.remove(deletion.id());
      if ((list == null ? 0 : list.events()) < deletion.events()) {
        load(deletion.id());
      }
    }
    unlist(lists.values().stream().filter(Listed::isOld).map(Listed::deletion).toList());
  }

  private void drop(List<UUID> ids) {
    if (ids.isEmpty()) {
      return;
    }
    ids.forEach(id -> directory.write(file(id), Files::deleteIfExists));
    new MutationRunner(writer, "deletions").delete(isIn("id", ids));
  }

  private void insert(Deletion deletion) {
    writer.insert(
        "deletions",
        "Values",
        Stream.of(
                deletion.id().toString(),
                deletion.kind().name(),
                deletion.org(),
                deletion.source(),
                deletion.until(),
                deletion.events(),
                deletion.neededUntil())
            .map(Literals::of)
            .collect(Collectors.joining(", ", "(", ")"))
            .getBytes(UTF_8));
  }

  private void write(Deletion deletion) {
    String head =
        "%s\t%s\t%s\t%s\t%d\t%s\n"
            .formatted(
                deletion.kind(),
                deletion.org(),
                deletion.source(),
                deletion.until(),
                deletion.events(),
                deletion.neededUntil());
    Sql rows = Sql.of("SELECT identity, event_key FROM deleted_events WHERE deletion = {id:UUID}");
    directory.write(
        file(deletion.id()),
        file -> {
          try (InputStream events = writer.run(rows.bind("id", deletion.id()), "TSV")) {
            DurableFile.write(
                file,
                new SequenceInputStream(new ByteArrayInputStream(head.getBytes(UTF_8)), events));
          }
        });
  }

  /** Copies a file to ClickHouse. Returns empty if another process has just dropped it. */
  private Optional<Deletion> load(UUID id) {
    return directory.read(file(id), file -> load(id, file));
  }

  private Deletion load(UUID id, Path file) throws IOException {
    try (BufferedReader lines = Files.newBufferedReader(file)) {
      String[] head = String.valueOf(lines.readLine()).split("\t", -1);
      Deletion deletion =
          new Deletion(
              id,
              Deletion.Kind.valueOf(head[0]),
              head[1],
              head[2],
              Instant.parse(head[3]),
              Long.parseLong(head[4]),
              Instant.parse(head[5]));
      for (long done = 0; done < deletion.events(); done += ROWS_PER_INSERT) {
        String rows =
            lines
                .lines()
                .limit(ROWS_PER_INSERT)
                .map(line -> line + "\t" + id + "\n")
                .collect(Collectors.joining());
        writer.insert("deleted_events", "TSV", rows.getBytes(UTF_8));
      }
      insert(deletion);
      return deletion;
    } catch (IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
      throw HooklineException.error(
          file + " is damaged; replace it with your copy of erasure.directory", e);
    }
  }

  private static String file(UUID id) {
    return FOLDER + "/" + id + ".tsv";
  }

  private static Sql isIn(String column, List<UUID> ids) {
    return Sql.of(column + " IN {ids:Array(UUID)}").bind("ids", ids);
  }
}
