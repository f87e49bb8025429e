package dev.hookline.findings;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Samples real lead times from series.json.gz, which has 34,859 durations from a commit's author
 * date to its merge, taken from the git histories of Rails, Prometheus, curl and secp256k1. Each
 * entry is an end time and a length in seconds, and the entries are sorted by end time.
 */
final class RealDurations {

  static final int FIRST_SHIFTED_WEEK = 16;

  private static final long WEEK = 604_800;

  private final List<long[][]> repositories;
  private final Random random;

  RealDurations(Random random) throws IOException {
    this.random = random;
    try (InputStream json = new GZIPInputStream(getClass().getResourceAsStream("series.json.gz"))) {
      repositories =
          List.copyOf(
              new ObjectMapper()
                  .readValue(json, new TypeReference<Map<String, long[][]>>() {})
                  .values());
    }
  }

  /**
   * Returns half a year of one repository, thinned to {@code perWeek} items. The weeks are shuffled
   * to remove any real shift, and the last ten are then multiplied by the factor.
   */
  Series sample(Measure measure, int perWeek, int factor) {
    while (true) {
      long[][] rows = repositories.get(random.nextInt(repositories.size()));
      int from = random.nextInt(rows.length);
      int to = from;
      while (to < rows.length && rows[to][0] < rows[from][0] + Series.WEEKS * WEEK) {
        to++;
      }
      if (to < rows.length && to - from >= perWeek * Series.WEEKS) {
        List<long[]> inside = Arrays.asList(Arrays.copyOfRange(rows, from, to));
        Collections.shuffle(inside, random);
        return byWeek(measure, inside.subList(0, perWeek * Series.WEEKS), rows[from][0], factor);
      }
    }
  }

  private Series byWeek(Measure measure, List<long[]> rows, long start, int factor) {
    List<DoubleStream.Builder> weeks =
        new ArrayList<>(Stream.generate(DoubleStream::builder).limit(Series.WEEKS).toList());
    rows.forEach(row -> weeks.get((int) ((row[0] - start) / WEEK)).add((double) row[1]));
    Collections.shuffle(weeks, random);
    return Histories.series(
        measure,
        week ->
            weeks
                .get(week)
                .build()
                .map(item -> week < FIRST_SHIFTED_WEEK ? item : factor * item)
                .toArray());
  }
}
