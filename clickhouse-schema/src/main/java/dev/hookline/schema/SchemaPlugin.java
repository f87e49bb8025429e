package dev.hookline.schema;

import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;

/**
 * Adds an application's tables and views to the pipeline's database, and tells an erasure what it
 * must know about them. The implementation's module has the resource directories {@code
 * migrations/} and {@code views/}, whose file names must differ from those of the pipeline.
 */
public interface SchemaPlugin {

  /** Returns the plugins on the class path. */
  static List<SchemaPlugin> all() {
    return ServiceLoader.load(SchemaPlugin.class).stream()
        .map(ServiceLoader.Provider::get)
        .toList();
  }

  /** Returns the name of the schema, in lower case. It becomes part of the name of its log. */
  String name();

  /** Returns whether a table is computed from other tables, which an erasure must sweep first. */
  boolean isComputed(String table);

  /** Returns the names of text columns that identify rows, and that an erasure must not change. */
  Set<String> identityColumns();

  /**
   * Returns a SELECT of words that have a meaning of their own, even if somebody's login is one.
   */
  String vocabularyQuery();

  /**
   * Returns a SELECT of the people that the tables list. Its columns are {@code name}, {@code
   * accounts} (such as {@code ['github:ada']}) and {@code origin}, which the preview shows.
   */
  String peopleQuery();
}
