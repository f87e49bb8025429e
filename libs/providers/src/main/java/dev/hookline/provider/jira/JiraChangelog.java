package dev.hookline.provider.jira;

import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads the items of a changelog that change the status or the resolution. */
final class JiraChangelog {
  private static final String ITEMS = "changelog.items";
  private static final String STATUS = "status";
  private static final String RESOLUTION = "resolution";

  private JiraChangelog() {}

  static PathTree withItems(PathTree tree) {
    return tree.withElements(
        ITEMS,
        List.of("field", "fieldId", "fieldtype", "from", "to", "fromString", "toString"),
        item -> field(item).equals(STATUS) || field(item).equals(RESOLUTION));
  }

  /** Returns the last item for the status and the last for the resolution, by field. */
  static Map<String, Fields> transitions(Fields fields) {
    Map<String, Fields> items = new LinkedHashMap<>();
    fields.elements(ITEMS).forEach(item -> items.put(field(item), item));
    return items;
  }

  /** Returns whether an item gives an unresolved issue a resolution. It reads ids, not labels. */
  static boolean setsResolution(Fields fields) {
    return fields.elements(ITEMS).stream()
        .anyMatch(
            item ->
                field(item).equals(RESOLUTION)
                    && !item.value("from").isPresent()
                    && item.value("to").isPresent());
  }

  /**
   * Returns the id of the changed field; empty for a custom field without an id. Old Server
   * payloads have no fieldId, and a custom field can have any name, such as Status.
   */
  private static String field(Fields item) {
    if (!item.id("fieldId").isEmpty()) {
      return item.id("fieldId");
    }
    return item.string("fieldtype").equals("custom")
        ? ""
        : item.id("field").toLowerCase(Locale.ROOT);
  }
}
