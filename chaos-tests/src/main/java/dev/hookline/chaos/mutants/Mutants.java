package dev.hookline.chaos.mutants;

import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Runs every {@link Mutant} together with its control, which is the correct version under the same
 * fault.
 */
public final class Mutants {

  private Mutants() {}

  /** Runs all mutants, with data and logs in a directory, and returns one trial for each. */
  public static List<Trial> run(long seed, Path directory, Path dist) throws Exception {
    DataDirectory data = new DataDirectory(directory);
    Random random = new Random(seed);
    try (EmbeddedClickHouse clickHouse =
        EmbeddedClickHouse.startForTests(data.data("clickhouse"))) {
      List<Trial> trials = new ArrayList<>(GatewayTrials.run(clickHouse, data, dist, random));
      trials.addAll(JobTrials.run(clickHouse, random));
      trials.addAll(PaymentTrials.run(clickHouse, data.data("payment-tables")));
      trials.addAll(StatusTrials.run(clickHouse, random));
      return trials;
    }
  }
}
