package dev.hookline.chaos.checker;

import java.util.List;
import java.util.stream.Stream;

/** Lists and runs the checkers. */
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

  private Checkers() {}

  /** Returns all checkers, in the order of the report. */
  public static List<Checker> all() {
    return Stream.concat(OF_DATA.stream(), Stream.of(new StateBounded(), new DrainedInTime()))
        .toList();
  }

  /** Returns the checkers that need no measurements. */
  public static List<Checker> ofData() {
    return OF_DATA;
  }

  /** Runs checkers and returns all their violations. */
  public static List<Violation> check(List<Checker> checkers, Observations observed) {
    return checkers.stream().flatMap(checker -> checker.check(observed).stream()).toList();
  }
}
