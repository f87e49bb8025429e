package dev.hookline.provider.gitlab;

import dev.hookline.model.Limits;
import dev.hookline.model.PartChange;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Reads which labels and assignees an update has added or removed. The names of labels are left
 * out, because the issue may become confidential.
 */
final class GitLabPartChanges {

  private GitLabPartChanges() {}

  static PathTree withFields(PathTree tree) {
    for (String side : List.of("previous", "current")) {
      tree.withValues("changes.labels." + side, "title");
      tree.withValues("changes.assignees." + side, "id");
    }
    return tree;
  }

  static List<PartChange> read(Fields payload, PartChange.Target target, String assignee) {
    List<PartChange> changes = new ArrayList<>();
    addChanges(changes, payload, target, "label", "title", "");
    addChanges(changes, payload, target, "assignee", "id", assignee);
    return changes;
  }

  private static void addChanges(
      List<PartChange> changes,
      Fields payload,
      PartChange.Target target,
      String part,
      String field,
      String result) {
    List<String> before = payload.values("changes." + part + "s.previous", field);
    List<String> after = payload.values("changes." + part + "s.current", field);
    without(before, after).forEach(value -> changes.add(target.removed(part, value, result)));
    without(after, before).forEach(value -> changes.add(target.added(part, value, result)));
  }

  private static List<String> without(List<String> values, List<String> others) {
    Set<String> excluded = Set.copyOf(others);
    return values.stream()
        .filter(value -> !excluded.contains(value))
        .limit(Limits.MAX_LIST_SIZE)
        .toList();
  }
}
