package dev.hookline.provider.github;

import dev.hookline.model.ModelObject;
import dev.hookline.model.PartChange;
import dev.hookline.provider.ParsedEvent;
import java.util.ArrayList;
import java.util.List;

/** Reads which label, assignee, type or milestone an action has added or removed. */
final class GitHubPartChanges {

  static final String PATHS = "label: name\nassignee: id\n";

  private GitHubPartChanges() {}

  /** Returns the objects, followed by the event's change if it has one. */
  static List<ModelObject> append(
      List<ModelObject> objects, ParsedEvent event, PartChange.Target target) {
    String label = event.fields().text("label.name");
    String account = event.fields().id("assignee.id");
    String assignee = event.fields().at(target.type()).id("assignee.id");
    List<ModelObject> all = new ArrayList<>(objects);
    switch (event.action()) {
      case "labeled" -> all.add(target.added("label", label, label));
      case "unlabeled" -> all.add(target.removed("label", label, ""));
      case "assigned" -> all.add(target.added("assignee", account, assignee));
      case "unassigned" -> all.add(target.removed("assignee", account, assignee));
      case "typed" -> all.add(target.added("type", "", ""));
      case "untyped" -> all.add(target.removed("type", "", ""));
      case "milestoned" -> all.add(target.added("milestone", "", ""));
      case "demilestoned" -> all.add(target.removed("milestone", "", ""));
      default -> {}
    }
    return all;
  }
}
