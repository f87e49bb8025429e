package dev.hookline.reports.setup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.contract.EventIdentity;
import dev.hookline.facts.catalog.Catalog;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The content of a catalog file, in the form in which the {@code catalogs} table stores it.
 *
 * @param organisation the organisation's name, as used in its webhook URLs
 * @param json the rest of the file, without the {@code organisation} key and with its keys sorted
 */
public record CatalogDocument(String organisation, JsonNode json) {

  private static final String CORRECTIONS = "corrections";
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

  /**
   * Loads and validates a file.
   *
   * @throws SettingException with the file, the line, the key, the error and the fix
   */
  public static CatalogDocument load(Path file) {
    return Settings.read(
        file,
        values -> {
          Catalog.validate(values);
          if (!(values.remove("organisation") instanceof String name) || name.isBlank()) {
            throw new IllegalArgumentException(
                "organisation is missing; set it to the name in your webhooks' URL, such as acme."
                    + " A file replaces the whole catalog, so start from 'hookline catalog show ORG' if you have one");
          }
          if (!EventIdentity.isOrg(name)) {
            throw new IllegalArgumentException(
                "organisation must be the name in your webhooks' URL, of a-z, 0-9, _ and -; got '%s'"
                    .formatted(name));
          }
          return new CatalogDocument(name, JSON.valueToTree(values));
        });
  }

  /** Parses the JSON text of a catalog, as the {@code catalogs} table stores it. */
  public static CatalogDocument read(String organisation, String document) {
    try {
      return new CatalogDocument(organisation, JSON.readTree(document));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "the stored catalog of '%s' is not JSON; run 'hookline catalog apply FILE' again"
              .formatted(organisation),
          e);
    }
  }

  /** Parses this document into a catalog, with the defaults filled in. */
  public Catalog catalog() {
    return Catalog.of(JSON.convertValue(json, new TypeReference<Map<String, Object>>() {}));
  }

  /** Formats this document as lines of YAML, which {@link #load} can read back. */
  public List<String> yaml() {
    List<String> lines = new ArrayList<>(List.of("organisation: " + InlineYaml.of(organisation)));
    for (Map.Entry<String, JsonNode> section : json.properties()) {
      JsonNode value = section.getValue();
      if (value.isObject() && !value.isEmpty()) {
        lines.add(section.getKey() + ":");
        value.forEachEntry(
            (key, entry) -> lines.add("  " + InlineYaml.of(key) + ": " + InlineYaml.of(entry)));
      } else if (value.path(0).isObject()) {
        lines.add(section.getKey() + ":");
        value.forEach(entry -> lines.add("  - " + InlineYaml.of(entry)));
      } else {
        lines.add(section.getKey() + ": " + InlineYaml.of(value));
      }
    }
    return lines;
  }

  /**
   * Returns the diff from this document to {@code next}.
   *
   * @return lines such as {@code + teams.core: [ada]}; empty if they are equal
   */
  public List<String> changesTo(CatalogDocument next) {
    Map<String, String> oldEntries = entries();
    Map<String, String> newEntries = next.entries();
    Set<String> paths = new LinkedHashSet<>(oldEntries.keySet());
    paths.addAll(newEntries.keySet());
    List<String> changes = new ArrayList<>();
    for (String path : paths) {
      if (!Objects.equals(oldEntries.get(path), newEntries.get(path))) {
        changes.addAll(line("- ", path, oldEntries));
        changes.addAll(line("+ ", path, newEntries));
      }
    }
    return changes;
  }

  private static List<String> line(String sign, String path, Map<String, String> entries) {
    return entries.containsKey(path) ? List.of(sign + path + ": " + entries.get(path)) : List.of();
  }

  /**
   * Flattens this document into its non-empty values, keyed by a path such as {@code teams.core}.
   */
  private Map<String, String> entries() {
    Map<String, String> entries = new LinkedHashMap<>();
    json.forEachEntry(
        (section, value) -> {
          if (value.isObject()) {
            value.forEachEntry(
                (key, entry) -> put(entries, section + "." + InlineYaml.of(key), entry));
          } else if (section.equals(CORRECTIONS)) {
            for (int i = 0; i < value.size(); i++) {
              put(entries, section + "[" + i + "]", value.get(i));
            }
          } else {
            put(entries, section, value);
          }
        });
    return entries;
  }

  private static void put(Map<String, String> entries, String path, JsonNode value) {
    if (!value.isEmpty() || !value.asText().isEmpty()) {
      entries.put(path, InlineYaml.of(value));
    }
  }
}
