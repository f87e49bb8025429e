package dev.hookline.facts;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hookline.facts.catalog.Catalog;
import java.io.UncheckedIOException;
import java.util.Map;

/** Reads catalogs from text. */
public final class TestCatalogs {

  private static final YAMLMapper YAML = new YAMLMapper();

  private TestCatalogs() {}

  /** Parses YAML or JSON. An empty text gives the default catalog. */
  public static Catalog parse(String text) {
    try {
      return text.isEmpty()
          ? Catalog.DEFAULT
          : Catalog.of(YAML.readValue(text, new TypeReference<Map<String, Object>>() {}));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
