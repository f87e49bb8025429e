package dev.hookline.chaos.checker;

import java.util.List;
import java.util.stream.Stream;

/** The checkers, in the order in which reports name them. */
public final class Checkers {

  private static final List<Checker> OF_DATA =
      List.of(
          new NotVacuous(),
          new NoLoss(),
          new NoDuplicates(),
          new NothingInvented(),
          new PayloadIntact(),
          new ViewsAgree(),
          new AggregatesAgree(),
          new ObjectsAgree(),
          new RejectedComplete());

  private static final List<Checker> OF_MEASURES = List.of(new StateBounded(), new DrainedInTime());

  private Checkers() {}

  /** All of them: what a run on the whole stack must pass. */
  public static List<Checker> all() {
    return Stream.concat(OF_DATA.stream(), OF_MEASURES.stream()).toList();
  }

  /** Those that need only history and tables, for a set-up without measurements. */
  public static List<Checker> ofData() {
    return OF_DATA;
  }

  /**
   * Runs checkers.
   *
   * @return all violations, by checker
   */
  public static List<Violation> check(List<Checker> checkers, Observations observed) {
    return checkers.stream().flatMap(checker -> checker.check(observed).stream()).toList();
  }
}
