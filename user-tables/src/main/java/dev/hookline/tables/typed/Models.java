package dev.hookline.tables.typed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hookline.provider.Providers;
import dev.hookline.provider.custom.CustomSources;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@link Model}s that Hookline ships, in the order of their files. */
public final class Models {

  private static final List<String> SENDERS =
      List.of(
          "github",
          "jira",
          "gitlab",
          "gitea",
          "stripe",
          "shopify",
          "woocommerce",
          "notion",
          "zendesk");

  private static final List<Model> ALL = read();

  private Models() {}

  /** Returns the models that have columns, so that a file can name them. */
  public static List<Model> ofTables() {
    return ALL.stream().filter(model -> !model.columns().isEmpty()).toList();
  }

  /** Returns the model of a table that has this name, in any letter case. */
  public static Optional<Model> named(String name) {
    return ofTables().stream().filter(model -> model.name().equalsIgnoreCase(name)).findFirst();
  }

  /** Says which names would be right in place of an unknown one. */
  public static String describeUnknown(String name) {
    String sender = name.split("\\.", -1)[0];
    List<String> names =
        ofTables().stream()
            .map(Model::name)
            .filter(known -> known.regionMatches(true, 0, sender + ".", 0, sender.length() + 1))
            .toList();
    return "there is no model '%s'; %s"
        .formatted(
            name,
            names.isEmpty()
                ? "'hookline table list --all' shows the models, such as github.workflow_job"
                : "choose one of " + String.join(", ", names));
  }

  /** Returns the models of a source's objects, and so none that lacks a key. */
  static List<Model> of(String source) {
    return ALL.stream()
        .filter(model -> model.source().equals(source) && !model.key().isEmpty())
        .toList();
  }

  /** Returns the model that all these types describe, or the narrowest of several. */
  static Optional<Model> find(String source, List<String> types) {
    return of(source).stream()
        .filter(
            model ->
                !types.isEmpty()
                    && model
                        .eventTypes()
                        .containsAll(types.stream().map(model::eventTypeOf).toList()))
        .min(Comparator.comparing(model -> model.eventTypes().size()));
  }

  /** Returns whether a custom source is known to keep the object, whatever the type's name says. */
  static boolean isKeptBy(String type) {
    return ALL.stream()
        .anyMatch(model -> CustomSources.isCustom(model.source()) && model.types().contains(type));
  }

  private static List<Model> read() {
    YAMLMapper yaml = new YAMLMapper();
    List<Model> models = new ArrayList<>();
    for (String sender : SENDERS) {
      String source = Providers.find(sender).isPresent() ? sender : CustomSources.PREFIX + sender;
      try (InputStream in = Models.class.getResourceAsStream("models/" + sender + ".yaml")) {
        for (Map.Entry<String, JsonNode> entry : yaml.readTree(in).properties()) {
          ObjectNode settings = (ObjectNode) entry.getValue();
          models.add(
              yaml.treeToValue(
                  settings.put("source", source).put("object", entry.getKey()), Model.class));
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return List.copyOf(models);
  }
}
