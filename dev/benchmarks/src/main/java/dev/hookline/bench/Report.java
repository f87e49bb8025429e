package dev.hookline.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The figures of a benchmark, some of them with a goal. */
public final class Report {
  private final List<Figure> figures = new ArrayList<>();

  /** One figure. Without a goal, {@code goal} and {@code met} are null. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Figure(String name, double value, @Nullable String goal, @Nullable Boolean met) {}

  /** Adds a figure without a goal. The name ends with the unit. */
  public void add(String name, double value) {
    figures.add(new Figure(name, value, null, null));
  }

  /** Adds a figure with a lower limit. */
  public void atLeast(String name, double value, double goal) {
    figures.add(new Figure(name, value, "at least " + format(goal), value >= goal));
  }

  /** Adds a figure with an upper limit. */
  public void atMost(String name, double value, double goal) {
    figures.add(new Figure(name, value, "at most " + format(goal), value <= goal));
  }

  /** Returns the figures in the order in which they were added. */
  @JsonProperty
  public List<Figure> figures() {
    return List.copyOf(figures);
  }

  /** Returns whether all goals are met. */
  @JsonProperty
  public boolean met() {
    return figures.stream().allMatch(figure -> figure.goal() == null || figure.met());
  }

  List<String> text() {
    return figures.stream()
        .map(
            figure ->
                "%-60s %10s%s".formatted(figure.name(), format(figure.value()), verdict(figure)))
        .toList();
  }

  private static String verdict(Figure figure) {
    return figure.goal() == null
        ? ""
        : "  (goal: %s: %s)".formatted(figure.goal(), figure.met() ? "met" : "MISSED");
  }

  private static String format(double value) {
    return String.format(Locale.ROOT, value < 10 ? "%.2f" : "%,.0f", value);
  }
}
