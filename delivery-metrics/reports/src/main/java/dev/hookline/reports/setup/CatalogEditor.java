package dev.hookline.reports.setup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.catalog.Glob;
import dev.hookline.facts.catalog.Patterns;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the edits of an applied catalog. An edit keeps the other entries of the key it sets. */
record CatalogEditor(CatalogDocument applied) {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final String RULES = "deployments";

  /** Returns the pattern that includes or excludes a name. */
  static String pattern(String name, boolean includes) {
    if (!includes) {
      return "!" + name;
    }
    return name.startsWith("!") ? "*" + name : name;
  }

  /** Returns a list with an entry in the first place, where it decides before all others. */
  static ArrayNode withFirst(JsonNode list, String entry) {
    Stream<JsonNode> oldEntries = list.isTextual() ? Stream.of(list) : list.valueStream();
    String name = entry.replaceFirst("^!", "");
    ArrayNode entries = JSON.arrayNode().add(entry);
    oldEntries
        .map(JsonNode::asText)
        .filter(old -> !old.isEmpty() && !old.replaceFirst("^!", "").equalsIgnoreCase(name))
        .forEach(entries::add);
    return entries;
  }

  /** Puts an entry first in a list at the top level, such as {@code production}. */
  CatalogEdit prepend(String effect, String key, String entry) {
    return set(effect, key, withFirst(applied.json().path(key), entry));
  }

  /** Puts an entry first in the list of a section, such as {@code incidents.types}. */
  CatalogEdit prepend(String effect, String section, String key, String entry) {
    return set(effect, section, key, withFirst(applied.json().path(section).path(key), entry));
  }

  /**
   * Excludes a label that no pattern matches. The first match among all labels of an issue decides,
   * so the exclusion must follow every other pattern, also the defaults.
   */
  CatalogEdit excludeLast(String effect, String section, String key, Patterns list, String name) {
    ArrayNode entries = JSON.arrayNode();
    Stream.concat(list.listed().stream(), list.defaults().stream())
        .map(Glob::text)
        .distinct()
        .forEach(entries::add);
    return set(effect, section, key, entries.add(pattern(name, /* includes= */ false)));
  }

  CatalogEdit set(String effect, String key, JsonNode value) {
    return setTopLevel(effect, key, key + ": " + YamlText.of(value));
  }

  CatalogEdit set(String effect, String section, String key, JsonNode value) {
    String line = "  " + YamlText.of(key) + ": " + YamlText.of(value);
    JsonNode oldSection = applied.json().path(section);
    if (oldSection.isEmpty()) {
      return setTopLevel(effect, section, section + ":\n" + line);
    }
    String instruction =
        oldSection.has(key)
            ? "Under '%s' in your catalog, replace '%s' with:".formatted(section, key)
            : "Under '%s' in your catalog, add:".formatted(section);
    return new CatalogEdit(effect, instruction, line);
  }

  /** Adds entries to {@code deployments}. */
  CatalogEdit addRules(String effect, Collection<JsonNode> rules) {
    return applied.json().path(RULES).isEmpty()
        ? setTopLevel(effect, RULES, RULES + ":\n" + items(rules))
        : new CatalogEdit(effect, "Under 'deployments' in your catalog, add:", items(rules));
  }

  /** Quotes the entries of {@code deployments} that make a name count. */
  CatalogEdit removeRules(Collection<JsonNode> rules) {
    return new CatalogEdit(
        "Stop counting it", "Under 'deployments' in your catalog, remove or narrow:", items(rules));
  }

  /** Returns a copy of the entry of a service, which is empty if the catalog has none. */
  ObjectNode service(String name) {
    return applied.json().path("services").get(name) instanceof ObjectNode entry
        ? entry.deepCopy()
        : JSON.objectNode();
  }

  /** Returns the entries of {@code deployments}, in the order of the catalog's parsed rules. */
  List<JsonNode> rules() {
    return applied.json().path(RULES).valueStream().toList();
  }

  private CatalogEdit setTopLevel(String effect, String key, String yaml) {
    if (applied.json().isEmpty()) {
      String file = "organisation: " + YamlText.of(applied.organisation()) + "\n" + yaml;
      return new CatalogEdit(effect, "Save this as catalog.yaml:", file);
    }
    String instruction =
        applied.json().has(key)
            ? "In your catalog, replace '%s' with:".formatted(key)
            : "Add this to your catalog:";
    return new CatalogEdit(effect, instruction, yaml);
  }

  private static String items(Collection<JsonNode> rules) {
    return rules.stream()
        .map(rule -> "  - " + YamlText.of(rule))
        .distinct()
        .collect(Collectors.joining("\n"));
  }
}
