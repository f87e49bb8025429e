package dev.hookline.schema;

import dev.hookline.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The file {@code application-schema.yaml} in an application's jar, which describes its tables for
 * the migrator and for an erasure. The jar also has the directories {@code migrations/} and {@code
 * views/}, whose file names must differ from those of the pipeline.
 *
 * @param name in lower case; it becomes part of the name of the migration log
 * @param computedPrefix starts the names of the tables that are computed from other tables, which
 *     an erasure must sweep first
 * @param identityColumns text columns that identify rows, and that an erasure must not change
 * @param vocabularyQuery a SELECT of words that have a meaning of their own, even if somebody's
 *     login is one
 * @param peopleQuery a SELECT of the people that the tables list. Its columns are {@code name},
 *     {@code accounts} (such as {@code ['github:ada']}) and {@code origin}, which the preview
 *     shows.
 * @param writtenAt for each table that is not computed from others, SQL for the time of a row. The
 *     deletion of an organisation removes its earlier rows there, and all its rows elsewhere.
 */
public record ApplicationSchema(
    String name,
    String computedPrefix,
    List<String> identityColumns,
    String vocabularyQuery,
    String peopleQuery,
    Map<String, String> writtenAt) {

  static final String FILE = "/application-schema.yaml";

  /** The schema of the application on the class path; empty if there is none. */
  public static final Optional<ApplicationSchema> INSTALLED =
      Optional.ofNullable(ApplicationSchema.class.getResource(FILE))
          .map(found -> Settings.loadResource(ApplicationSchema.class, FILE));
}
