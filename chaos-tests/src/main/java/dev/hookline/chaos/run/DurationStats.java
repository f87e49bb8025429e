package dev.hookline.chaos.run;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Count, median and maximum of durations in seconds. */
@JsonAutoDetect(fieldVisibility = Visibility.NONE)
@JsonPropertyOrder({"n", "median", "max"})
final class DurationStats {

  private final List<Double> seconds = new ArrayList<>();

  void add(double time) {
    seconds.add(time);
    Collections.sort(seconds);
  }

  @JsonProperty("n")
  int count() {
    return seconds.size();
  }

  /** For an even count, this is the upper of the two middle values. */
  @JsonProperty("median")
  double median() {
    return seconds.get(seconds.size() / 2);
  }

  @JsonProperty("max")
  double max() {
    return seconds.get(seconds.size() - 1);
  }
}
