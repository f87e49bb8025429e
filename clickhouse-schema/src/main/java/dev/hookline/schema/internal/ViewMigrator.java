package dev.hookline.schema.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.SqlTemplate;
import dev.hookline.contract.ContentHash;
import dev.hookline.schema.MigrationException;
import dev.hookline.schema.Schema;
import dev.hookline.schema.View;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes the views of a database match their files.
 *
 * <p>In an Atomic database, {@code CREATE OR REPLACE VIEW} is atomic: a reader sees the old view or
 * the new view. Two processes may both replace a view, with the same result.
 */
public final class ViewMigrator {

  private static final Duration READERS_TIMEOUT = Duration.ofSeconds(30);

  private final MigrationClient client;
  private final SqlTemplate template;
  private final List<Schema> schemas;

  /**
   * Creates a migrator for one database.
   *
   * @param template has a value for {@code ${database}}
   */
  public ViewMigrator(MigrationClient client, SqlTemplate template, List<Schema> schemas) {
    this.client = client;
    this.template = template;
    this.schemas = schemas;
  }

  /**
   * Creates the missing views and replaces the changed views. A view also counts as changed if a
   * view or table that it reads has changed, because ClickHouse expands {@code SELECT *} only once.
   *
   * @return the paths of their files
   * @throws MigrationException if a statement fails, or a user's table or view has one of the names
   */
  public List<String> apply() {
    InstalledViews installed = new InstalledViews(client);
    Map<View, String> owners = new HashMap<>();
    schemas.forEach(schema -> schema.views().forEach(view -> owners.put(view, schema.name())));
    List<View> views = View.inDependencyOrder(owners.keySet());
    views.forEach(view -> validate(view, installed));
    Map<String, List<View.Column>> columns = InstalledViews.columns(client);
    // The checksum of a view covers what it reads: the columns of a table, or the checksum of a
    // view.
    Map<String, Object> definitions = new HashMap<>(columns);
    definitions.keySet().removeIf(client::hasSkippedColumnsOf);
    List<String> applied = new ArrayList<>();
    for (View file : views) {
      View view = file.withColumnsFrom(columns);
      List<Object> inputs = view.references().stream().map(definitions::get).toList();
      String checksum = ContentHash.of((view.create() + inputs).getBytes(UTF_8));
      definitions.put(view.name(), checksum);
      String comment = InstalledViews.comment(view, checksum, owners.get(file));
      if (!installed.get(view.name()).comment().equals(comment)) {
        install(view, template.text("comment", comment), installed.exists(view.name()));
        applied.add(view.path());
        client.logApplied(view.path());
      }
    }
    return applied;
  }

  /**
   * Drops the managed views that have no file. Call it after {@link #apply}. The views of a schema
   * that this build lacks stay.
   *
   * @return the names of the dropped views
   */
  public List<String> dropObsolete() {
    InstalledViews installed = new InstalledViews(client);
    List<String> obsolete = new ArrayList<>();
    for (Schema schema : schemas) {
      obsolete.addAll(installed.viewsOf(schema));
    }
    // In a dry run, a view that moves to another schema still has the comment of the earlier one.
    schemas.forEach(schema -> schema.views().forEach(view -> obsolete.remove(view.name())));
    if (!obsolete.isEmpty() && !client.isDryRun()) {
      awaitReaders();
      obsolete.forEach(this::drop);
    }
    return obsolete;
  }

  private static void validate(View view, InstalledViews installed) {
    if (!installed.exists(view.name())) {
      return;
    }
    if (!installed.isManaged(view.name())) {
      throw new MigrationException(
          "%s needs the name %s, which a table or view of yours has. Rename or drop that, and migrate again"
              .formatted(view.path(), view.name()));
    }
    String target = view.kind() == View.Kind.INCREMENTAL ? view.references().iterator().next() : "";
    if (!target.equals(installed.get(view.name()).target())) {
      throw new MigrationException(
          view.path()
              + " changes the table after TO, which ClickHouse cannot do in place. Give the view a"
              + " new name");
    }
  }

  private void install(View view, SqlTemplate filledTemplate, boolean exists) {
    if (!exists) {
      run(view, filledTemplate, view.create());
    } else if (view.kind() == View.Kind.INCREMENTAL) {
      // Two views would both see an insert, and a gap between them would miss one.
      String alter = "ALTER TABLE ${database}." + view.name();
      run(view, filledTemplate, alter + " MODIFY QUERY " + view.select());
      run(view, filledTemplate, alter + " MODIFY COMMENT ${comment}");
    } else {
      run(view, filledTemplate, view.replace());
    }
  }

  /** Waits for running queries. A query of a replaced view may still need an obsolete view. */
  private void awaitReaders() {
    Sql queries =
        Sql.of(
            """
            SELECT query_id FROM system.processes
            WHERE query_kind = 'Select' AND query_id <> queryID()
                AND (current_database = {database:String} OR position(query, {database:String} || '.') > 0)""");
    long deadline = System.nanoTime() + READERS_TIMEOUT.toNanos();
    var readers =
        new ArrayList<>(client.query(queries, String.class, "listing the running queries"));
    while (!readers.isEmpty() && System.nanoTime() - deadline < 0) {
      Sleeper.SYSTEM.sleepOrFail(Duration.ofMillis(200));
      readers.retainAll(client.query(queries, String.class, "listing the running queries"));
    }
  }

  private void drop(String name) {
    client.execute(
        template.fill("DROP VIEW IF EXISTS ${database}.`" + name + "`"), "dropping " + name);
  }

  private void run(View view, SqlTemplate filledTemplate, String sql) {
    client.execute(filledTemplate.fill(sql), view.path());
  }
}
