package dev.hookline.chaos.tables;

import dev.hookline.schema.Migration;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.schema.Schema;
import dev.hookline.schema.View;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates a reduced ClickHouse schema for tests, without the object tables, which are slow to
 * create.
 */
public final class EventSchema {

  private EventSchema() {}

  /**
   * Creates the tables of events and hourly activity, and the views that read only these tables.
   */
  public static void migrate(MigrationSettings settings) {
    Schema pipeline = Schema.pipeline();
    List<Migration> migrations =
        Stream.concat(
                pipeline.migrations().stream().takeWhile(file -> !file.name().equals("objects")),
                pipeline.migrations().stream().filter(file -> file.name().equals("batch_position")))
            .toList();
    Set<String> available =
        new HashSet<>(new Schema(pipeline.name(), migrations, List.of()).tables());
    List<View> views = new ArrayList<>();
    for (View view : View.inDependencyOrder(pipeline.views())) {
      if (available.containsAll(view.references())) {
        views.add(view);
        available.add(view.name());
      }
    }
    new Migrator(settings, List.of(new Schema(pipeline.name(), migrations, views))).migrate();
  }
}
