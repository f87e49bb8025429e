package dev.hookline.sink.clickhouse.internal.check;

import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.TableSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Validates that a materialized view counts each block once. Each error says how to fix it. */
final class ViewValidator {
  private final ViewInfo view;
  private final TableInfo table;
  private final DeliveryMode mode;

  /**
   * Creates a validator for one view.
   *
   * @param table the sink's table
   */
  ViewValidator(ViewInfo view, TableInfo table, DeliveryMode mode) {
    this.view = view;
    this.table = table;
    this.mode = mode;
  }

  /**
   * Returns the main reason why the view may count rows twice or miss them, even if the delivery
   * mode accepts the view.
   */
  Optional<String> warning() {
    if (mode == DeliveryMode.AT_LEAST_ONCE
        && view.target().isMergeTree()
        && !view.writesVersionedRows()) {
      return Optional.of(
          "view %s reads %s, whose rows are written again after a restart: map each row into a ReplacingMergeTree(version)"
              .formatted(view.name(), table.name()));
    }
    return new ViewValidator(view, table, DeliveryMode.EXACTLY_ONCE)
        .problems().stream().reduce((first, last) -> last);
  }

  List<String> problems() {
    if (view.engine().isEmpty()) {
      return List.of(
          "the user has no permission to see view " + view.name() + ": GRANT SHOW ON it");
    }
    if (!view.engine().equals("MaterializedView")) {
      return List.of(
          "view %s is a %s, which the sink does not support: drop it"
              .formatted(view.name(), view.engine()));
    }
    if (view.combiningSteps().equals(ViewPlan.REJECTED)) {
      return List.of(
          "the user cannot run the SELECT of view " + view.name() + ": GRANT SELECT on its tables");
    }
    TableInfo target = view.target();
    if (target.engine().equals("Null")) {
      return List.of();
    }
    List<String> problems = new ArrayList<>();
    if (!target.exists()) {
      problems.add(
          "it does not exist, or the user has no permission to see it: GRANT SHOW, SELECT, INSERT ON "
              + target.name());
    } else if (!target.isMergeTree()) {
      problems.add(
          "its engine is "
              + target.engine()
              + ", which has no deduplication window: use an engine of the MergeTree family");
    } else {
      checkTarget(target, problems);
    }
    return problems.stream()
        .map(problem -> "target %s of view %s: %s".formatted(target.name(), view.name(), problem))
        .toList();
  }

  private void checkTarget(TableInfo target, List<String> problems) {
    boolean exactlyOnce = mode == DeliveryMode.EXACTLY_ONCE;
    switch (view.form()) {
      case KEYED_BY_BLOCK -> {
        checkDeduplication(target, problems);
        if (exactlyOnce && !target.isReplacing()) {
          problems.add(notReplaySafe("its engine is " + target.engine()));
        }
      }
      case REPLACED_BY_VERSION -> {
        if (exactlyOnce && target.splitsEqualKeys()) {
          problems.add(
              ("its partition key '%s' can differ between rows of equal ORDER BY (%s),"
                      + " so they would never be merged: create it with no PARTITION BY")
                  .formatted(target.partitionKey(), target.sortingKey()));
        }
      }
      case ADDITIVE -> {
        checkDeduplication(target, problems);
        if (exactlyOnce) {
          problems.add(additiveProblem(target));
        }
      }
    }
  }

  private String additiveProblem(TableInfo target) {
    if (view.writesVersionedRows()) {
      return ("%1$s is %2$d, so a killed server can keep a block's token without its rows,"
              + " and discard the retry: ALTER TABLE %3$s MODIFY SETTING %1$s = 0")
          .formatted(target.windowSetting(), target.window(), target.name());
    }
    if (!view.combiningSteps().isEmpty()) {
      return notReplaySafe(
          "the view combines rows (%s in its plan)"
              .formatted(String.join(", ", view.combiningSteps())));
    }
    return notReplaySafe(
        view.selectsBlock()
            ? "its ORDER BY (%s) lacks %s".formatted(target.sortingKey(), TableSchema.INGEST_BLOCK)
            : "the view does not select " + TableSchema.INGEST_BLOCK);
  }

  /** Checks that each block takes exactly one entry in the target table's deduplication window. */
  private void checkDeduplication(TableInfo target, List<String> problems) {
    TableValidator.checkWindow(target).ifPresent(problems::add);
    if (!target.partitionKey().isEmpty() && !target.partitionKey().equals(table.partitionKey())) {
      problems.add(
          ("its partition key is '%s', which splits a block into several parts, each with an"
                  + " entry in the deduplication window: create it with %s")
              .formatted(
                  target.partitionKey(),
                  table.partitionKey().isEmpty()
                      ? "no PARTITION BY"
                      : "PARTITION BY " + table.partitionKey() + " or none"));
    }
  }

  private String notReplaySafe(String reason) {
    return ("%1$s, so EXACTLY_ONCE would count a block twice that is inserted again after a restore."
            + " Create %2$s as a ReplacingMergeTree ORDER BY (…, %3$s), and ALTER TABLE %4$s MODIFY"
            + " QUERY SELECT …, %3$s FROM … GROUP BY …, %3$s")
        .formatted(reason, view.target().name(), TableSchema.INGEST_BLOCK, view.name());
  }
}
