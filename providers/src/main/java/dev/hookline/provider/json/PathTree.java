package dev.hookline.provider.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The paths to read from a body, as a tree of field names. It tells a streaming parser which fields
 * to enter and which to skip. Each step of a {@link PayloadPath} is the name of a field here.
 */
public final class PathTree {

  /** One name in the tree. */
  static final class Node {
    private final Map<String, Node> children = new HashMap<>();
    private final String path;
    private boolean selected;
    private PathTree elements;
    private Predicate<Fields> filter = element -> false;

    private Node(String path) {
      this.path = path;
    }

    /** Returns the child with this name, or null if no selected path contains it. */
    Node child(String name) {
      return children.get(name);
    }

    String path() {
      return path;
    }

    boolean isSelected() {
      return selected;
    }

    boolean hasChildren() {
      return !children.isEmpty();
    }

    /** Returns the paths to read from each array element, or null if there are none. */
    PathTree elements() {
      return elements;
    }

    /**
     * Returns whether an array element passes the filter given to {@link PathTree#withElements}.
     */
    boolean accepts(Fields element) {
      return filter.test(element);
    }
  }

  private final Node root = new Node("");

  private PathTree() {}

  /** Creates a tree from the dotted paths of a built-in provider. */
  public static PathTree of(Collection<String> paths) {
    return ofParsed(paths.stream().map(path -> PayloadPath.parse("", path)).toList());
  }

  /** Creates a tree whose {@link Fields} are found under the {@code toString} of each path. */
  public static PathTree ofParsed(Collection<PayloadPath> paths) {
    PathTree tree = new PathTree();
    paths.forEach(path -> tree.node(path).selected = true);
    return tree;
  }

  /**
   * Expands lines such as {@code issue: id user.login} to {@code issue.id} and {@code
   * issue.user.login}.
   */
  public static List<String> paths(String lines) {
    List<String> paths = new ArrayList<>();
    for (String line : lines.lines().toList()) {
      String[] words = line.split(":? ", -1);
      for (int i = 1; i < words.length; i++) {
        paths.add(words[0] + "." + words[i]);
      }
    }
    return List.copyOf(paths);
  }

  /**
   * Selects an array of objects for reading, and returns this tree. The array may have any length,
   * but only the first {@link Fields#MAX_ELEMENTS} elements that pass the filter are kept. If the
   * array is already selected, the paths add up, and an element must pass either filter.
   *
   * @param paths the paths to read, relative to each element
   */
  public PathTree withElements(String array, List<String> paths, Predicate<Fields> filter) {
    Node node = node(PayloadPath.parse("", array));
    PathTree elements = node.elements == null ? new PathTree() : node.elements;
    paths.forEach(path -> elements.node(PayloadPath.parse("", path)).selected = true);
    node.elements = elements;
    node.filter = node.filter.or(filter);
    return this;
  }

  /**
   * Selects one field of each element of an array for {@link Fields#values}, and returns this tree.
   * Elements without that field are skipped. The array itself is selected too, so {@link
   * Fields#kind} can tell an empty array from a missing one.
   */
  public PathTree withValues(String array, String field) {
    node(PayloadPath.parse("", array)).selected = true;
    return withElements(array, List.of(field), element -> !element.id(field).isEmpty());
  }

  Node root() {
    return root;
  }

  private Node node(PayloadPath path) {
    Node node = root;
    for (int i = 0; i < path.steps().size(); i++) {
      PayloadPath child = new PayloadPath(path.steps().subList(0, i + 1));
      node =
          node.children.computeIfAbsent(
              path.steps().get(i).key(), key -> new Node(child.toString()));
    }
    return node;
  }
}
