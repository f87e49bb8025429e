package dev.hookline.schema;

import java.util.List;

/**
 * The result of a migration run, as file names in order.
 *
 * @param database the database
 * @param applied applied by this run
 * @param alreadyApplied applied by an earlier run
 * @param skipped skipped because the server does not support CREATE USER
 */
public record MigrationReport(
    String database, List<String> applied, List<String> alreadyApplied, List<String> skipped) {

  public MigrationReport {
    applied = List.copyOf(applied);
    alreadyApplied = List.copyOf(alreadyApplied);
    skipped = List.copyOf(skipped);
  }
}
