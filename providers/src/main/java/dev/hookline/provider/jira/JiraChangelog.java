package dev.hookline.provider.jira;

import dev.hookline.model.IssueTransition;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Reads the items of a changelog that change the status, the resolution, the epic link or a user.
 */
final class JiraChangelog {
  private static final String ITEMS = "changelog.items";
  private static final String STATUS = "status";
  private static final String RESOLUTION = "resolution";
  private static final Set<String> FIELDS = Set.of(STATUS, RESOLUTION, IssueTransition.EPIC_LINK);
  private static final Set<String> USER_FIELDS = Set.of("assignee", "reporter");

  private JiraChangelog() {}

  static PathTree withItems(PathTree tree) {
    return tree.withElements(
        ITEMS,
        List.of("field", "fieldId", "fieldtype", "from", "to", "fromString", "toString"),
        item -> FIELDS.contains(field(item)) || USER_FIELDS.contains(field(item)));
  }

  static List<Fields> changesOfUsers(Fields fields) {
    return fields.elements(ITEMS).stream()
        .filter(item -> USER_FIELDS.contains(field(item)))
        .toList();
  }

  /** Returns the last changelog item for each changed field, keyed by the field's id. */
  static Map<String, Fields> transitions(Fields fields) {
    Map<String, Fields> items = new LinkedHashMap<>();
    fields.elements(ITEMS).forEach(item -> items.put(field(item), item));
    items.keySet().retainAll(FIELDS);
    return items;
  }

  /**
   * Returns whether the changelog gives an unresolved issue a resolution. It looks at resolution
   * ids, not at display names.
   */
  static boolean setsResolution(Fields fields) {
    return fields.elements(ITEMS).stream()
        .anyMatch(
            item ->
                field(item).equals(RESOLUTION)
                    && !item.value("from").isPresent()
                    && item.value("to").isPresent());
  }

  /**
   * Returns the id of the field that a changelog item changes. Old Jira Server payloads have no
   * {@code fieldId}, so the field's name is used in lower case. In those payloads, custom fields
   * other than Epic Link give the empty string, because their names could clash with built-in
   * fields.
   */
  private static String field(Fields item) {
    if (!item.id("fieldId").isEmpty()) {
      return item.id("fieldId");
    }
    if (item.string("fieldtype").equals("custom")) {
      return item.string("field").equals("Epic Link") ? IssueTransition.EPIC_LINK : "";
    }
    return item.id("field").toLowerCase(Locale.ROOT);
  }
}
