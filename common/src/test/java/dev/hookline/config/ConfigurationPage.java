package dev.hookline.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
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

/** Compares a table of docs/reference/configuration.md with a settings record. */
public final class ConfigurationPage {

  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| `([\\w.]+)` \\| ([^|]+) \\| ([^|]*?) ?\\|.*\\|$");

  private ConfigurationPage() {}

  /**
   * Asserts that the section under {@code heading} lists exactly the settings of the Java record,
   * with their defaults and allowed ranges.
   */
  public static void assertDocuments(String heading, Class<? extends Record> type)
      throws IOException {
    assertDocuments("docs/reference/configuration.md", heading, type);
  }

  /** Like {@link #assertDocuments(String, Class)}, for another page of the repository. */
  public static void assertDocuments(String file, String heading, Class<? extends Record> type)
      throws IOException {
    Path page = Checkout.root().resolve(file);
    String text = Files.readString(page);
    int start = text.indexOf("\n## " + heading + "\n");
    assertThat(start).as("section %s in %s", heading, page).isNotNegative();
    String section = text.substring(start + 1).split("\n## ", 2)[0];
    List<String> documented = new ArrayList<>();
    Matcher row = ROW.matcher(section);
    while (row.find()) {
      documented.add("%s | %s | %s".formatted(row.group(1), row.group(2), row.group(3)));
    }
    List<String> settings = new ArrayList<>();
    add(settings, "", type);
    // A row such as `backup.*` stands for a section that another page lists.
    settings.removeIf(setting -> section.contains("| `" + setting.split("\\.", 2)[0] + ".*` |"));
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
    return type instanceof Class<?> raw && raw.isRecord() && raw != Urls.class && raw != Size.class;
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
    String max = setting.max().isEmpty() ? "" : "to " + setting.max();
    String min = setting.min();
    return (max.isEmpty() && !min.isEmpty() ? "from " + min : min + " " + max).strip();
  }
}
