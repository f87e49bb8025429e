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

/**
 * Builds suggested edits to an organisation's current catalog, without changing the catalog itself.
 * An edit that extends a key's list repeats the existing entries, so that the user can paste it
 * over the old value.
 */
record CatalogEditor(CatalogDocument applied) {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
  private static final String RULES = "deployments";

  /**
   * Formats a name as an entry of a pattern list: {@code prod} to include it, or {@code !prod} to
   * exclude it.
   */
  static String pattern(String name, boolean includes) {
    if (!includes) {
      return "!" + name;
    }
    return name.startsWith("!") ? "*" + name : name;
  }

  /**
   * Returns a copy of a pattern list with the entry at the front, where it takes precedence. Any
   * existing entry for the same name is removed.
   */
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

  /** Returns an edit that prepends an entry to a top-level list, such as {@code production}. */
  CatalogEdit prepend(String effect, String key, String entry) {
    return set(effect, key, withFirst(applied.json().path(key), entry));
  }

  /** Returns an edit that prepends an entry to a nested list, such as {@code incidents.types}. */
  CatalogEdit prepend(String effect, String section, String key, String entry) {
    return set(effect, section, key, withFirst(applied.json().path(section).path(key), entry));
  }

  /**
   * Returns an edit that excludes an issue label by appending {@code !name} to a pattern list,
   * after the default patterns. The first matching pattern decides, so an issue that also has an
   * included label still matches.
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
    return setTopLevel(effect, key, key + ": " + InlineYaml.of(value));
  }

  CatalogEdit set(String effect, String section, String key, JsonNode value) {
    String line = "  " + InlineYaml.of(key) + ": " + InlineYaml.of(value);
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

  /** Returns an edit that adds rules to the catalog's {@code deployments} list. */
  CatalogEdit addRules(String effect, Collection<JsonNode> rules) {
    return applied.json().path(RULES).isEmpty()
        ? setTopLevel(effect, RULES, RULES + ":\n" + items(rules))
        : new CatalogEdit(effect, "Under 'deployments' in your catalog, add:", items(rules));
  }

  /** Returns an edit that asks the user to remove or narrow these {@code deployments} rules. */
  CatalogEdit removeRules(Collection<JsonNode> rules) {
    return new CatalogEdit(
        "Stop counting it", "Under 'deployments' in your catalog, remove or narrow:", items(rules));
  }

  /** Returns a copy of a service's entry in the catalog, or an empty object if it has none. */
  ObjectNode service(String name) {
    return applied.json().path("services").get(name) instanceof ObjectNode entry
        ? entry.deepCopy()
        : JSON.objectNode();
  }

  /**
   * Returns the JSON entries of the {@code deployments} list, in the same order as the parsed
   * rules.
   */
  List<JsonNode> rules() {
    return applied.json().path(RULES).valueStream().toList();
  }

  private CatalogEdit setTopLevel(String effect, String key, String yaml) {
    if (applied.json().isEmpty()) {
      String file = "organisation: " + InlineYaml.of(applied.organisation()) + "\n" + yaml;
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
        .map(rule -> "  - " + InlineYaml.of(rule))
        .distinct()
        .collect(Collectors.joining("\n"));
  }
}
