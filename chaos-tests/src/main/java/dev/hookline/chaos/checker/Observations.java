package dev.hookline.chaos.checker;

import dev.hookline.simulator.traffic.History;
import java.util.List;

/** The input of the checkers, read after the job has caught up. */
public record Observations(
    History history,
    Tables tables,
    Measurements measurements,
    List<ObjectsAgree.Comparison> objects) {

  /** Creates observations without object tables. */
  public Observations(History history, Tables tables, Measurements measurements) {
    this(history, tables, measurements, List.of());
  }
}
