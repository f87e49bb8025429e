package dev.hookline.chaos.checker;

import java.util.List;

public final class Checkers {

  private static final List<Checker> ALL =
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
    return ALL;
  }

  public static List<Violation> check(Observations observed) {
    return ALL.stream().flatMap(checker -> checker.check(observed).stream()).toList();
  }
}
