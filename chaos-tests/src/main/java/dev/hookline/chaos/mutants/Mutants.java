package dev.hookline.chaos.mutants;

import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Runs every mutant and its control. */
public final class Mutants {

  private Mutants() {}

  /**
   * Runs all of them.
   *
   * @param seed decides the deliveries and where they are cut
   * @param folder for data and logs of the parts, which are stopped at the end
   * @param dist the built distribution, which holds {@code lib/kafka}
   * @return one trial for each mutant
   * @throws Exception when a part did not start or a fault did not bite
   */
  public static List<Trial> run(long seed, Path folder, Path dist) throws Exception {
    DataDirectory data = new DataDirectory(folder);
    Random random = new Random(seed);
    try (EmbeddedClickHouse clickHouse = EmbeddedClickHouse.start(data.data("clickhouse"), 0)) {
      List<Trial> trials = new ArrayList<>(GatewayTrials.run(clickHouse, data, dist, random));
      trials.addAll(JobTrials.run(clickHouse, random));
      return trials;
    }
  }
}
