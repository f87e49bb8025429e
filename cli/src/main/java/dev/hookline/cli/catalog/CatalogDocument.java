package dev.hookline.cli.catalog;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A catalog as the table {@code catalogs} stores it. The same catalog has the same JSON.
 *
 * @param json the fields that the view {@code v_catalog} reads
 */
public record CatalogDocument(JsonNode json) {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** An empty catalog, so the defaults apply. */
  public static final CatalogDocument EMPTY = new CatalogDocument(JSON.createObjectNode());

  /** Converts a catalog to its stored form. */
  public static CatalogDocument of(Catalog catalog) {
    ObjectNode json = JSON.createObjectNode();
    ArrayNode deployments = json.putArray("deployments");
    for (Catalog.Deployment deployment : catalog.deployments()) {
      ObjectNode row = deployments.addObject().put("by", deployment.by());
      put(row, "name", deployment.name());
      put(row, "environment", deployment.environment());
    }
    add(json.putArray("production"), catalog.production());
    add(json.putArray("incident_labels"), catalog.incidents().labels());
    add(json.putArray("incident_types"), catalog.incidents().types());
    ArrayNode services = json.putArray("services");
    new TreeMap<>(catalog.services())
        .forEach(
            (name, service) -> {
              ObjectNode row = services.addObject().put("name", name);
              row.put("repository", service.repository());
              // services/cart must not hold services/cart-api
              put(row, "path", service.path().map(path -> path.replaceFirst("([^/])$", "$1/")));
              put(row, "environment", service.environment());
              put(row, "project", service.project());
            });
    addNamed(json.putArray("people"), "accounts", catalog.people());
    addNamed(json.putArray("teams"), "members", catalog.teams());
    add(json.putArray("agents"), catalog.agents());
    add(json.putArray("bots"), catalog.bots());
    return new CatalogDocument(json);
  }

  /** Parses a stored document. */
  static CatalogDocument read(String document) {
    try {
      return new CatalogDocument(JSON.readTree(document));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("the stored catalog is not JSON: " + document, e);
    }
  }

  /**
   * Returns the diff from this document to the next.
   *
   * @return lines such as {@code + teams.core: [ada]}; empty if they are equal
   */
  public List<String> changesTo(CatalogDocument next) {
    Map<String, String> before = entries();
    Map<String, String> after = next.entries();
    Set<String> paths = new LinkedHashSet<>(before.keySet());
    paths.addAll(after.keySet());
    List<String> changes = new ArrayList<>();
    for (String path : paths) {
      if (!Objects.equals(before.get(path), after.get(path))) {
        changes.addAll(line("- ", path, before));
        changes.addAll(line("+ ", path, after));
      }
    }
    return changes;
  }

  private static List<String> line(String sign, String path, Map<String, String> entries) {
    return entries.containsKey(path) ? List.of(sign + path + ": " + entries.get(path)) : List.of();
  }

  /** Returns the non-empty values by path. */
  private Map<String, String> entries() {
    Map<String, String> entries = new LinkedHashMap<>();
    put(entries, "deployments", json.path("deployments"));
    put(entries, "production", json.path("production"));
    put(entries, "incidents.labels", json.path("incident_labels"));
    put(entries, "incidents.types", json.path("incident_types"));
    for (JsonNode service : json.path("services")) {
      ObjectNode rest = service.deepCopy();
      rest.remove("name");
      put(entries, "services." + YamlText.of(service.path("name")), rest);
    }
    for (JsonNode person : json.path("people")) {
      put(entries, "people." + YamlText.of(person.path("name")), person.path("accounts"));
    }
    for (JsonNode team : json.path("teams")) {
      put(entries, "teams." + YamlText.of(team.path("name")), team.path("members"));
    }
    put(entries, "agents", json.path("agents"));
    put(entries, "bots", json.path("bots"));
    return entries;
  }

  private static void put(Map<String, String> entries, String path, JsonNode value) {
    if (!value.isEmpty()) {
      entries.put(path, YamlText.of(value));
    }
  }

  private static void put(ObjectNode row, String field, Optional<String> value) {
    value.ifPresent(text -> row.put(field, text));
  }

  private static void add(ArrayNode array, Collection<String> values) {
    values.forEach(array::add);
  }

  private static void addNamed(ArrayNode array, String field, Map<String, List<String>> lists) {
    new TreeMap<>(lists)
        .forEach(
            (name, values) -> add(array.addObject().put("name", name).putArray(field), values));
  }
}
