package dev.hookline.bench;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Collects a benchmark's measurements, and checks whether they meet their goals, if they have any.
 */
public final class Report {
  private final List<Figure> figures = new ArrayList<>();

  /** One measurement. If it has no goal, {@code goal} and {@code met} are null. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Figure(String name, double value, @Nullable String goal, @Nullable Boolean met) {}

  /** Adds a measurement without a goal. The name should end with the unit. */
  public void add(String name, double value) {
    figures.add(new Figure(name, value, null, null));
  }

  /** Adds a measurement that must be at least {@code goal}. */
  public void atLeast(String name, double value, double goal) {
    figures.add(new Figure(name, value, "at least " + format(goal), value >= goal));
  }

  /** Adds a measurement that must be at most {@code goal}. */
  public void atMost(String name, double value, double goal) {
    figures.add(new Figure(name, value, "at most " + format(goal), value <= goal));
  }

  /** Returns the figures in the order in which they were added. */
  @JsonProperty
  public List<Figure> figures() {
    return List.copyOf(figures);
  }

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
