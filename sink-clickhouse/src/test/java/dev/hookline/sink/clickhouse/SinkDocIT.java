package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.ClicksJob;
import com.example.ClicksJob.Click;
import dev.hookline.sink.clickhouse.internal.settings.ReservedSettings;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.core.execution.JobClient;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.test.junit5.MiniClusterExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Compares the sink's README with the code, and runs the job of the example project. */
class SinkDocIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @RegisterExtension
  static final MiniClusterExtension FLINK =
      new MiniClusterExtension(
          new MiniClusterResourceConfiguration.Builder()
              .setNumberTaskManagers(1)
              .setNumberSlotsPerTaskManager(2)
              .build());

  private static final Path ROOT = Checkout.root();
  private static final Path EXAMPLE = ROOT.resolve("sink-clickhouse/example");
  private static final Path JOB = EXAMPLE.resolve("src/main/java/com/example/ClicksJob.java");
  private static final Path SNIPPETS =
      ROOT.resolve(
          "sink-clickhouse/src/test/java/dev/hookline/sink/clickhouse/ReadmeSnippets.java");
  private static final Pattern ROW = Pattern.compile("\\| `(\\w+)` \\| ([^|]*) \\|.*");
  private static final int CLICKS = 3000;

  @Test
  void theExampleJobWritesEveryClickOnce() throws Exception {
    try (TestServer server = new TestServer(STACK.clickHouse())) {
      statements("tables").forEach(server::run);
      Configuration configuration = new Configuration();
      configuration.set(RestartStrategyOptions.RESTART_STRATEGY, "none");
      StreamExecutionEnvironment env =
          StreamExecutionEnvironment.getExecutionEnvironment(configuration);
      env.setParallelism(2);
      DataGeneratorSource<Click> source =
          new DataGeneratorSource<>(
              SinkDocIT::click,
              CLICKS,
              RateLimiterStrategy.perSecond(2000),
              TypeInformation.of(Click.class));
      ClicksJob.write(
          env,
          env.fromSource(source, WatermarkStrategy.noWatermarks(), "clicks"),
          STACK.clickHouse().httpUrl(),
          EmbeddedClickHouse.WRITER,
          STACK.clickHouse().writerPassword());

      JobClient job = env.executeAsync();
      job.getJobExecutionResult().get(5, TimeUnit.MINUTES);

      List<String> reading = statements("reading");
      assertThat(reading).hasSize(2);
      for (String select : reading) {
        assertThat(server.number(select)).as(select).isEqualTo(CLICKS);
      }
      assertThat(server.number("SELECT count() FROM shop.clicks"))
          .as("rows without FINAL")
          .isEqualTo(CLICKS);
    }
  }

  /** Clicks of two months. */
  private static Click click(long n) {
    return new Click("click-" + n, Instant.ofEpochSecond(1_701_000_000L + n * 300));
  }

  @Test
  void documentsTheTestedJob() throws IOException {
    assertThat(code("job")).isEqualTo(source(JOB, "job"));
    assertThat(code("tables")).isEqualTo(Files.readString(EXAMPLE.resolve("tables.sql")));
    assertThat(code("invalid")).isEqualTo(source(SNIPPETS, "invalid"));
    assertThat(code("record")).isEqualTo(source(SNIPPETS, "record"));
    assertThat(code("columns").lines())
        .containsExactlyElementsOf(
            ReadmeSnippets.mapOrders().schema().columns().stream()
                .map(column -> column.name() + " " + column.type())
                .toList());
  }

  @Test
  void documentsEveryOptionWithItsDefault() throws Exception {
    ClickHouseSinkBuilder<Object> builder = ClickHouseSink.builder();
    Map<String, String> defaults = new TreeMap<>();
    for (Method method : ClickHouseSinkBuilder.class.getDeclaredMethods()) {
      if (Modifier.isPublic(method.getModifiers())
          && method.getReturnType() == ClickHouseSinkBuilder.class) {
        defaults.put(method.getName(), defaultOf(builder, method.getName()));
      }
    }

    assertThat(table("settings")).isEqualTo(defaults);
  }

  @Test
  void documentsTheReservedSettings() throws IOException {
    assertThat(table("sent")).isEqualTo(new TreeMap<>(ReservedSettings.sent()));
    assertThat(table("required")).isEqualTo(new TreeMap<>(ReservedSettings.required()));
  }

  private static String defaultOf(ClickHouseSinkBuilder<?> builder, String name)
      throws IllegalAccessException {
    for (Field field : ClickHouseSinkBuilder.class.getDeclaredFields()) {
      if (field.getName().equals(name)) {
        field.setAccessible(true);
        return shown(field.get(builder));
      }
    }
    return "none";
  }

  private static String shown(Object value) {
    if (value instanceof Duration duration) {
      return duration.toSeconds() + " s";
    }
    if (value instanceof Number number) {
      return String.format(Locale.ROOT, "%,d", number.longValue());
    }
    return value instanceof String text && !text.isEmpty() ? text : "none";
  }

  /** The code block between two markers in the page. */
  private static String code(String name) throws IOException {
    List<String> lines = section(name).lines().filter(line -> !line.startsWith("```")).toList();
    return String.join("\n", lines) + "\n";
  }

  private static List<String> statements(String name) throws IOException {
    return Pattern.compile(";\\s*").splitAsStream(code(name)).filter(s -> !s.isBlank()).toList();
  }

  private static Map<String, String> table(String name) throws IOException {
    Map<String, String> rows = new TreeMap<>();
    for (String line : section(name).lines().toList()) {
      Matcher row = ROW.matcher(line);
      if (row.matches()) {
        assertThat(rows.put(row.group(1), row.group(2).strip())).as(row.group(1)).isNull();
      }
    }
    return rows;
  }

  private static String section(String name) throws IOException {
    String page =
        Files.readString(ROOT.resolve("sink-clickhouse/README.md"))
            + Files.readString(ROOT.resolve("sink-clickhouse/docs/reference.md"));
    Matcher section =
        Pattern.compile(
                "<!-- %1$s: [^>]*-->\n(.*?)<!-- end of %1$s -->".formatted(name), Pattern.DOTALL)
            .matcher(page);
    assertThat(section.find()).as("the sink's pages have a section '%s'", name).isTrue();
    return section.group(1);
  }

  /** The lines between two markers in a source file, without indentation. */
  private static String source(Path file, String name) throws IOException {
    List<String> found = new ArrayList<>();
    boolean inside = false;
    for (String line : Files.readAllLines(file)) {
      if (line.strip().equals("// end of " + name)) {
        inside = false;
      }
      if (inside) {
        found.add(line.substring(4));
      }
      if (line.strip().equals("// begin of " + name)) {
        inside = true;
      }
    }
    return found.stream().collect(Collectors.joining("\n", "", "\n"));
  }
}
