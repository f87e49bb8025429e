package dev.hookline.chaos.stack;

import dev.hookline.chaos.workload.ChaosWorkload;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.tables.UserTableMigrator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates the user-defined tables of a chaos run: a typed table of the workload's payment events,
 * with a current state and a rollup.
 */
public final class PaymentTables {
  private static final String PAYMENTS =
      """
      source: %s
      key: [account]
      columns:
        account: {path: account, type: Int64}
        cents: {path: cents, type: Int64}"""
          .formatted(ChaosWorkload.BATCH_SOURCE);

  private static final String REVENUE =
      "{from: payments, window: 1h, columns: {cents: sum(cents)}}";

  private PaymentTables() {}

  /**
   * Writes the table definitions into a folder and applies them. The client must be that of the
   * migration user.
   */
  public static void create(ClickHouseClient client, Path folder) {
    try {
      Files.createDirectories(folder);
      Files.writeString(folder.resolve("payments.yaml"), PAYMENTS);
      Files.writeString(folder.resolve("revenue.yaml"), REVENUE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    List<String> lines = new ArrayList<>();
    if (!new UserTableMigrator(client, lines::add).apply(folder, "")) {
      throw HooklineException.error("cannot create the tables: " + lines);
    }
  }
}
