package dev.hookline.chaos.checker;

import dev.hookline.simulator.traffic.History;
import java.util.List;

/**
 * The input of the checkers.
 *
 * @param history what the senders did and saw
 * @param tables what ClickHouse holds, read once everything had settled
 * @param measures what was measured of the parts
 * @param objects the object tables, compared with the events
 */
public record Observations(
    History history, Tables tables, Measures measures, List<ObjectsAgree.Comparison> objects) {

  /** Observations of a set-up whose events describe no objects. */
  public Observations(History history, Tables tables, Measures measures) {
    this(history, tables, measures, List.of());
  }
}
