package dev.hookline.chaos.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.installation.Installation;
import dev.hookline.config.KafkaAccess;
import dev.hookline.config.Setting;
import dev.hookline.config.Size;
import dev.hookline.console.ConsoleConfig;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.importer.api.ApiConfig;
import dev.hookline.jobs.JobConfig;
import dev.hookline.worker.WorkerConfig;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the tables of docs/reference/configuration.md with the records: every setting, default
 * and limit, both ways. It is in this module because no other one uses all of the records.
 */
class ConfigurationPageTest {

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `([\\w.]+)` \\| ([^|]+) \\| ([^|]*?) ?\\|.*\\|$");

  static List<Arguments> tables() {
    return List.of(
        Arguments.of("Gateway", GatewayConfig.class),
        Arguments.of("Job", JobConfig.class),
        Arguments.of("Dispatcher", WorkerConfig.class),
        Arguments.of("Console", ConsoleConfig.class),
        Arguments.of("Providers' APIs", ApiConfig.class),
        Arguments.of("Commands", Installation.class));
  }

  @ParameterizedTest
  @MethodSource("tables")
  void theTableHasEverySettingWithItsDefaultAndLimitsAndNoOther(String heading, Class<?> type)
      throws IOException {
    Path page = Path.of(System.getProperty("hookline.root"), "docs", "configuration.md");
    String text = Files.readString(page);
    int start = text.indexOf("\n## " + heading + "\n");
    String section = text.substring(start, text.indexOf("\n## ", start + 1));
    List<String> documented = new ArrayList<>();
    Matcher row = ROW.matcher(section);
    while (row.find()) {
      documented.add("%s | %s | %s".formatted(row.group(1), row.group(2), row.group(3)));
    }
    List<String> settings = new ArrayList<>();
    add(settings, "", type);
    assertThat(documented).isEqualTo(settings);
  }

  /** Adds a row for each setting of a record and of the records in it. */
  private static void add(List<String> rows, String path, Type type) {
    for (RecordComponent component : ((Class<?>) type).getRecordComponents()) {
      String name = path + component.getName();
      if (isSection(component.getGenericType())) {
        add(rows, name + ".", component.getGenericType());
      } else if (component.getGenericType() instanceof ParameterizedType generic
          && isSection(last(generic))) {
        add(rows, name + (generic.getRawType() == Map.class ? ".NAME." : "."), last(generic));
      } else {
        rows.add("%s | %s | %s".formatted(name, defaultOf(component), limitsOf(component)));
      }
    }
  }

  private static Type last(ParameterizedType generic) {
    return generic.getActualTypeArguments()[generic.getActualTypeArguments().length - 1];
  }

  private static boolean isSection(Type type) {
    return type instanceof Class<?> raw && raw.isRecord() && raw != Size.class;
  }

  private static String defaultOf(RecordComponent component) {
    Setting setting = component.getAnnotation(Setting.class);
    if (setting != null && !setting.value().isEmpty()) {
      return "`" + setting.value() + "`";
    }
    if (Set.of(Map.class, List.class).contains(component.getType())
        && (setting == null || setting.min().isEmpty())) {
      return "none";
    }
    return component.getType() == Optional.class || component.getType() == KafkaAccess.class
        ? "none"
        : "required";
  }

  private static String limitsOf(RecordComponent component) {
    Setting setting = component.getAnnotation(Setting.class);
    if (setting == null) {
      return "";
    }
    String most = setting.max().isEmpty() ? "" : "to " + setting.max();
    String least = setting.min();
    return (most.isEmpty() && !least.isEmpty() ? "from " + least : least + " " + most).strip();
  }
}
