package dev.hookline.schema;

import dev.hookline.clients.clickhouse.SqlFiles;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The tables and views of the pipeline, or of an {@link ApplicationSchema}. Each schema has a
 * migration log of its own, and all share one database.
 *
 * @param migrations by ascending version; the first one creates the {@link #log}
 */
public record Schema(String name, List<Migration> migrations, List<View> views) {

  /** The name of the pipeline's schema. */
  public static final String PIPELINE = "pipeline";

  /** The pipeline's migration log. The name of every other log starts with it. */
  public static final String LOG = "schema_migrations";

  /**
   * The first version of the pipeline's baseline, which replaces those in {@code history/}. The
   * migration log of a database that was created before the baseline also has lower versions.
   */
  public static final int BASELINE = 101;

  private static final Pattern TABLE = Pattern.compile("CREATE TABLE IF NOT EXISTS \\S+\\.(\\w+)");

  /** Reads the files once, on first use. */
  private static final class Installed {
    static final Schema OF_PIPELINE =
        read(PIPELINE, directory -> new SqlFiles(Schema.class, directory));
    static final Optional<Schema> OF_APPLICATION =
        ApplicationSchema.INSTALLED.map(
            schema ->
                read(
                    schema.name(),
                    directory -> SqlFiles.beside(ApplicationSchema.FILE, directory)));

    private Installed() {}
  }

  /** Returns the schemas of this build, in the order in which they are migrated. */
  public static List<Schema> all() {
    return Stream.concat(Stream.of(pipeline()), Installed.OF_APPLICATION.stream()).toList();
  }

  /** Returns the pipeline's schema. */
  public static Schema pipeline() {
    return Installed.OF_PIPELINE;
  }

  private static Schema read(String name, Function<String, SqlFiles> directories) {
    SqlFiles migrations = directories.apply("migrations");
    SqlFiles views = directories.apply("views");
    return new Schema(
        name,
        migrations.list().stream().map(file -> Migration.of(file, migrations.read(file))).toList(),
        views.list().stream().map(file -> View.of(file, views.read(file))).toList());
  }

  /** Returns the table that records the applied migrations. */
  public String log() {
    return name.equals(PIPELINE) ? LOG : LOG + "_" + name;
  }

  /** Returns the tables that the migrations create. */
  public List<String> tables() {
    return migrations.stream()
        .flatMap(migration -> TABLE.matcher(migration.sql()).results())
        .map(table -> table.group(1))
        .toList();
  }
}
