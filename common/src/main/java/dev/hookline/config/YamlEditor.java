package dev.hookline.config;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.CollectionNode;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Changes values in the text of a YAML or JSON file, so that the user's comments, layout and
 * references such as {@code ${file:PATH}} stay. New values are written as JSON, which is valid in
 * both formats.
 */
final class YamlEditor {

  private final References references;
  private String text;

  /** Creates an editor of a text whose top level is a mapping. */
  YamlEditor(String text, References references) {
    this.text = text;
    this.references = references;
  }

  String text() {
    return text;
  }

  /**
   * Merges a value into the one at a path. A mapping keeps its other keys, a list gets the strings
   * that it lacks, and null clears a value that exists.
   */
  void merge(List<String> path, JsonNode value) {
    Node old = find(path).orElse(null);
    if (old instanceof MappingNode && value.isObject()) {
      for (var field : value.properties()) {
        merge(Stream.concat(path.stream(), Stream.of(field.getKey())).toList(), field.getValue());
      }
    } else if (old instanceof SequenceNode && value.isArray()) {
      for (JsonNode item : value) {
        SequenceNode list = (SequenceNode) find(path).orElseThrow();
        if (list.getValue().stream().noneMatch(node -> isSame(node, item))) {
          append(list, (isFlow(list) ? "" : "- ") + json(item));
        }
      }
    } else if (old == null ? !value.isNull() : !isSame(old, value)) {
      set(path, value);
    }
  }

  /** Replaces or adds the value at a path, whose parent must be a mapping. */
  void set(List<String> path, JsonNode value) {
    MappingNode parent = (MappingNode) find(path.subList(0, path.size() - 1)).orElseThrow();
    String key = path.get(path.size() - 1);
    Optional<NodeTuple> old = entry(parent, key);
    if (old.isPresent()) {
      splice(end(old.get().getKeyNode()), end(old.get().getValueNode()), ": " + json(value));
    } else {
      append(parent, (isFlow(parent) ? '"' + key + '"' : key) + ": " + json(value));
    }
  }

  private void append(CollectionNode<?> collection, String entry) {
    if (collection.getValue().isEmpty()) {
      int bracket = end(collection) - 1;
      splice(bracket, bracket, entry);
      return;
    }
    int at = end(last(collection));
    if (isFlow(collection)) {
      splice(at, at, ", " + entry);
    } else {
      at += text.substring(at).lines().findFirst().orElse("").length(); // skip a comment
      splice(at, at, "\n" + " ".repeat(collection.getStartMark().getColumn()) + entry);
    }
  }

  /** Parses the text again, because each change moves the positions of the nodes after it. */
  private Optional<Node> find(List<String> path) {
    Optional<Node> node = Optional.of(new Yaml().compose(new StringReader(text)));
    for (String key : path) {
      node = node.flatMap(parent -> entry((MappingNode) parent, key)).map(NodeTuple::getValueNode);
    }
    return node;
  }

  private static Optional<NodeTuple> entry(MappingNode mapping, String key) {
    return mapping.getValue().stream()
        .filter(
            entry -> entry.getKeyNode() instanceof ScalarNode name && name.getValue().equals(key))
        .findFirst();
  }

  private boolean isSame(Node node, JsonNode value) {
    return node instanceof ScalarNode scalar
        && value.isValueNode()
        && references.resolve("", scalar.getValue()).equals(value.asText());
  }

  /**
   * Returns where a node's own text ends. The parser lets a block include the comments after it.
   */
  private int end(Node node) {
    if (node instanceof CollectionNode<?> collection && !isFlow(collection)) {
      return end(last(collection));
    }
    Mark mark = node.getEndMark();
    return text.substring(0, text.offsetByCodePoints(0, mark.getIndex())).stripTrailing().length();
  }

  private static Node last(CollectionNode<?> collection) {
    Object last = collection.getValue().get(collection.getValue().size() - 1);
    return last instanceof NodeTuple entry ? entry.getValueNode() : (Node) last;
  }

  private static boolean isFlow(CollectionNode<?> collection) {
    return collection.getFlowStyle() == FlowStyle.FLOW;
  }

  private void splice(int from, int to, String replacement) {
    text = text.substring(0, from) + replacement + text.substring(to);
  }

  private static String json(JsonNode value) {
    return value.toString().replace("${", "$${");
  }
}
