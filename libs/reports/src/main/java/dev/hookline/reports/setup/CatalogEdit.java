package dev.hookline.reports.setup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.catalog.Catalog;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * A new value for one key of a catalog. It keeps what counts now, also by default.
 *
 * @param present the applied catalog, as the table stores it
 * @param key {@code deployments}, {@code production} or {@code incidents}; none of them has people
 */
record CatalogEdit(ObjectNode present, String key, JsonNode value) {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Parses a stored catalog. */
  static ObjectNode parse(String document) {
    try {
      return JSON.readValue(document, ObjectNode.class);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the catalog is not JSON; apply it again", e);
    }
  }

  static Catalog catalog(ObjectNode document) {
    return Catalog.of(JSON.convertValue(document, new TypeReference<Map<String, Object>>() {}));
  }

  /**
   * Adds a rule for each repository.
   *
   * @param deploying repositories with deployments. A rule that names one replaces the general
   *     rules there, so these are repeated for it
   */
  static CatalogEdit addRule(
      ObjectNode present, ObjectNode rule, Set<String> repositories, Set<String> deploying) {
    ArrayNode rules = JSON.createArrayNode();
    ArrayNode general = JSON.createArrayNode();
    for (JsonNode old : present.path("deployments")) {
      rules.add(old);
      if (old.path("repository").asText().isEmpty()) {
        general.add(old);
      }
    }
    if (general.isEmpty()) {
      general.addObject().put("by", "deployment_status");
    }
    for (String repository : repositories) {
      boolean isNamed =
          rules.findValuesAsText("repository").stream().anyMatch(repository::equalsIgnoreCase);
      if (!isNamed && deploying.contains(repository)) {
        general.forEach(
            old -> rules.add(((ObjectNode) old).deepCopy().put("repository", repository)));
      }
      rules.add(rule.deepCopy().put("repository", repository));
    }
    return new CatalogEdit(present, "deployments", rules);
  }

  /**
   * Adds a production environment.
   *
   * @param byDefault those that count without a list, which a list would switch off
   */
  static CatalogEdit addEnvironment(ObjectNode present, String name, Set<String> byDefault) {
    return new CatalogEdit(
        present, "production", extended(present.path("production"), byDefault, name));
  }

  /** Adds a name to the {@code labels} or {@code types} of incidents. */
  static CatalogEdit addIncidents(ObjectNode present, String list, String name) {
    ObjectNode incidents =
        present.get("incidents") instanceof ObjectNode old
            ? old.deepCopy()
            : JSON.createObjectNode();
    Catalog.Incidents defaults = Catalog.DEFAULT.incidents();
    Collection<String> byDefault = list.equals("labels") ? defaults.labels() : defaults.types();
    incidents.set(list, extended(incidents.path(list), byDefault, name));
    return new CatalogEdit(present, "incidents", incidents);
  }

  private static JsonNode extended(JsonNode list, Collection<String> byDefault, String name) {
    Set<String> names = new LinkedHashSet<>(list.isEmpty() ? byDefault : Set.of());
    list.forEach(old -> names.add(old.asText()));
    names.add(name);
    return JSON.valueToTree(names);
  }

  /** Returns the catalog after the edit. */
  Catalog result() {
    ObjectNode edited = present.deepCopy();
    edited.set(key, value);
    return catalog(edited);
  }

  /** Returns the key as YAML. Without a present catalog it is a whole file. */
  String yaml(String org) {
    StringBuilder yaml =
        new StringBuilder(present.isEmpty() ? "organisation: " + YamlText.of(org) + "\n" : "");
    if (key.equals("deployments")) {
      yaml.append("deployments:");
      value.forEach(rule -> yaml.append("\n  - ").append(YamlText.of(rule)));
    } else {
      yaml.append(key).append(": ").append(YamlText.of(value));
    }
    return yaml.toString();
  }

  /** Says where the YAML goes. */
  String instruction() {
    if (present.isEmpty()) {
      return "Save this as catalog.yaml:";
    }
    return present.has(key)
        ? "Replace '" + key + "' in your catalog with this:"
        : "Add this to your catalog:";
  }
}
