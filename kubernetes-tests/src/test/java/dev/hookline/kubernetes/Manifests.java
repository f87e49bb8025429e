package dev.hookline.kubernetes;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The objects of ops/kubernetes, with the example Secret and the generated ConfigMaps. */
final class Manifests {

  static final Path ROOT = Path.of(System.getProperty("hookline.root"));

  /** Refuses unknown fields, which fabric8's models would collect and the operator would ignore. */
  static final ObjectMapper YAML =
      YAMLMapper.builder()
          .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
          .annotationIntrospector(
              new JacksonAnnotationIntrospector() {
                private static final long serialVersionUID = 1L;

                @Override
                public Boolean hasAnySetter(Annotated member) {
                  return false;
                }

                @Override
                public JsonIgnoreProperties.Value findPropertyIgnoralByName(
                    MapperConfig<?> config, Annotated type) {
                  return super.findPropertyIgnoralByName(config, type).withoutIgnoreUnknown();
                }
              })
          .build();

  private final UnaryOperator<String> edit;
  private final List<JsonNode> objects = new ArrayList<>();

  /** Reads the files, and applies {@code edit} to the text of each. */
  Manifests(UnaryOperator<String> edit) throws IOException {
    this.edit = edit;
    JsonNode kustomization = YAML.readTree(text("kustomization.yaml"));
    for (JsonNode file : kustomization.get("resources")) {
      objects.addAll(
          YAML.readerFor(JsonNode.class).<JsonNode>readValues(text(file.asText())).readAll());
    }
    objects.add(YAML.readTree(text("secret.example.yaml")));
    for (JsonNode generator : kustomization.get("configMapGenerator")) {
      ObjectNode map = YAML.createObjectNode().put("apiVersion", "v1").put("kind", "ConfigMap");
      map.putObject("metadata").set("name", generator.get("name"));
      ObjectNode data = map.putObject("data");
      for (JsonNode file : generator.path("files")) {
        data.put(Path.of(file.asText()).getFileName().toString(), text(file.asText()));
      }
      for (JsonNode file : generator.path("envs")) {
        text(file.asText())
            .lines()
            .filter(line -> line.matches("\\w+=.*"))
            .map(line -> line.split("=", 2))
            .forEach(pair -> data.put(pair[0], pair[1]));
      }
      objects.add(map);
    }
  }

  List<JsonNode> all() {
    return objects;
  }

  List<JsonNode> all(String kind) {
    return objects.stream().filter(object -> object.get("kind").asText().equals(kind)).toList();
  }

  JsonNode get(String kind, String name) {
    return all(kind).stream()
        .filter(object -> object.at("/metadata/name").asText().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + kind + " " + name));
  }

  /** Returns the object that {@code reference} names in its field {@code name}. */
  JsonNode resolve(String kind, JsonNode reference) {
    return get(kind, reference.path("name").asText());
  }

  JsonNode job() {
    return get("FlinkDeployment", "hookline-job");
  }

  JsonNode pod(String deployment) {
    return get("Deployment", deployment).at("/spec/template/spec");
  }

  private String text(String file) throws IOException {
    return edit.apply(Files.readString(ROOT.resolve("ops/kubernetes").resolve(file)));
  }
}
