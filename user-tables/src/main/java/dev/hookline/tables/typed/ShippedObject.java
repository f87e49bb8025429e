package dev.hookline.tables.typed;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.core.type.TypeReference;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An object of a custom source that Hookline ships, from object-types.yaml. The lists are those of
 * a {@link TypedTableFile}.
 *
 * @param prefix what all its types start with, and the lists leave out
 */
record ShippedObject(
    String prefix, List<String> types, List<String> deletedBy, List<String> restoredBy) {

  private static final Map<String, Map<String, ShippedObject>> ALL =
      YamlText.readResource("object-types.yaml", new TypeReference<>() {});

  ShippedObject {
    prefix = requireNonNullElse(prefix, "");
    types = types.stream().map(prefix::concat).toList();
    deletedBy = Stream.ofNullable(deletedBy).flatMap(List::stream).map(prefix::concat).toList();
    restoredBy = Stream.ofNullable(restoredBy).flatMap(List::stream).map(prefix::concat).toList();
  }

  /** Returns a source's objects by name. */
  static Map<String, ShippedObject> of(String source) {
    return ALL.getOrDefault(source, Map.of());
  }

  /** Returns the object that all these types describe. */
  static Optional<ShippedObject> find(String source, List<String> types) {
    return of(source).values().stream()
        .filter(object -> object.allTypes().containsAll(types))
        .findFirst();
  }

  /** Returns whether any sender is known to keep the object, whatever the type's name says. */
  static boolean isKeptBy(String type) {
    return ALL.values().stream()
        .flatMap(objects -> objects.values().stream())
        .anyMatch(object -> object.types().contains(type));
  }

  /** Returns the types in the order in which they happen. */
  List<String> allTypes() {
    return Stream.of(types, restoredBy, deletedBy).flatMap(List::stream).toList();
  }
}
