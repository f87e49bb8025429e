package dev.hookline.schema.internal;

import dev.hookline.schema.MigrationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the views of a database match their files.
 *
 * <p>A new definition is built under a temporary name and then exchanged with the old one, so a
 * reader sees one or the other. A process that dies leaves at most temporary views, which the next
 * run drops. Two processes may both replace a view, with the same result.
 */
public final class ViewMigrator {

  private static final Logger LOG = LoggerFactory.getLogger(ViewMigrator.class);
  private static final Duration READERS_TIMEOUT = Duration.ofSeconds(30);

  private final MigrationClient client;
  private final SqlTemplate template;
  private final List<View> views;

  /**
   * Creates a migrator for one database.
   *
   * @param template has a value for {@code ${database}}
   */
  public ViewMigrator(MigrationClient client, SqlTemplate template, List<View> views) {
    this.client = client;
    this.template = template;
    this.views = View.inDependencyOrder(views);
  }

  /**
   * Creates the missing views and replaces the changed ones. A view has also changed if a view that
   * it reads has, or the columns of a table: ClickHouse expands {@code SELECT *} only once.
   *
   * @return the paths of their files
   * @throws MigrationException if a statement fails, or a user's table or view has one of the names
   */
  public List<String> apply() {
    InstalledViews installed = new InstalledViews(client, template);
    views.forEach(view -> validate(view, installed));
    Map<String, String> definitions = InstalledViews.columns(client, template);
    List<String> applied = new ArrayList<>();
    for (View view : views) {
      List<String> inputs = view.references().stream().map(definitions::get).toList();
      String checksum = Sha256.hex(view.create(view.name()) + inputs);
      definitions.put(view.name(), checksum);
      String comment = InstalledViews.comment(view, checksum);
      if (installed.get(view.name()).comment().equals(comment)) {
        continue;
      }
      try {
        install(view, template.text("comment", comment), installed.exists(view.name()));
        applied.add(view.path());
        LOG.info("Applied {}", view.path());
      } catch (MigrationException e) {
        // Another process may have finished first, and dropped our temporary view.
        if (!e.isRejected()
            || !new InstalledViews(client, template).get(view.name()).comment().equals(comment)) {
          throw e;
        }
      }
    }
    return applied;
  }

  /**
   * Drops our views that have no file, including the temporary ones. Call it after {@link #apply}.
   *
   * @return their names, without the temporary ones
   */
  public List<String> dropObsolete() {
    List<String> obsolete = new ArrayList<>(new InstalledViews(client, template).ours());
    views.forEach(view -> obsolete.remove(view.name()));
    if (!obsolete.isEmpty()) {
      awaitReaders();
      obsolete.forEach(this::drop);
    }
    return obsolete.stream().filter(name -> !name.contains(InstalledViews.TEMPORARY)).toList();
  }

  private static void validate(View view, InstalledViews installed) {
    if (!installed.exists(view.name())) {
      return;
    }
    if (!installed.isOurs(view.name())) {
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

  private void install(View view, SqlTemplate values, boolean exists) {
    if (!exists) {
      run(view, values, view.create(view.name()));
    } else if (view.kind() == View.Kind.INCREMENTAL) {
      // Two views would both see an insert, and a gap between them would miss one.
      String alter = "ALTER TABLE ${database}." + view.name();
      run(view, values, alter + " MODIFY QUERY " + view.select());
      run(view, values, alter + " MODIFY COMMENT ${comment}");
    } else {
      replace(view, values);
    }
  }

  private void replace(View view, SqlTemplate values) {
    // With a shared name, the exchange of a second process would bring the old view back.
    String temporary =
        view.name() + InstalledViews.TEMPORARY + UUID.randomUUID().toString().substring(0, 8);
    run(view, values, view.create(temporary));
    String swap = "EXCHANGE TABLES ${database}.%s AND ${database}.%s";
    run(view, values, swap.formatted(temporary, view.name()));
  }

  /** A query that began before an exchange may not have opened the old view's table yet. */
  private void awaitReaders() {
    String sql =
        template.fill(
            """
            SELECT query_id FROM system.processes
            WHERE query_kind = 'Select' AND query_id <> queryID()
                AND (current_database = '${database}' OR position(query, '${database}.') > 0)""");
    long deadline = System.nanoTime() + READERS_TIMEOUT.toNanos();
    var readers = new ArrayList<>(client.run(sql, "listing the running queries"));
    while (!readers.isEmpty() && System.nanoTime() - deadline < 0) {
      client.run("SELECT sleep(0.2)", "waiting for the running queries");
      readers.retainAll(client.run(sql, "listing the running queries"));
    }
  }

  private void drop(String name) {
    client.run(template.fill("DROP VIEW IF EXISTS ${database}.`" + name + "`"), "dropping " + name);
  }

  private void run(View view, SqlTemplate values, String sql) {
    client.run(values.fill(sql), view.path());
  }
}
