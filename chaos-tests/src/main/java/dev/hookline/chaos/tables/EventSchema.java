package dev.hookline.chaos.tables;

import dev.hookline.schema.Migration;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.schema.View;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The schema without the object and fact tables, which are slow to create. */
public final class EventSchema {

  private static final Pattern TABLE = Pattern.compile("CREATE TABLE IF NOT EXISTS \\S+\\.(\\w+)");

  private EventSchema() {}

  /**
   * Creates the tables of events and hourly activity, and the views that read only these tables.
   */
  public static void migrate(MigrationSettings settings) {
    List<Migration> migrations =
        Migration.all().stream().takeWhile(file -> !file.name().equals("objects")).toList();
    Set<String> available = new HashSet<>();
    for (Migration migration : migrations) {
      TABLE.matcher(migration.sql()).results().forEach(table -> available.add(table.group(1)));
    }
    List<View> views = new ArrayList<>();
    for (View view : View.all()) {
      if (available.containsAll(view.references())) {
        views.add(view);
        available.add(view.name());
      }
    }
    new Migrator(settings, migrations, views).migrate();
  }
}
