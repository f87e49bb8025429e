package dev.hookline.config;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Binds parsed YAML (maps, lists and strings) to a record. An empty string counts as not set. */
record Binder(References references) {

  /** The node that stands for an absent or empty value. */
  static final String NOT_SET = "";

  /** The {@link Setting} that applies to a record component without that annotation. */
  private static final Setting REQUIRED =
      Required.class.getRecordComponents()[0].getAnnotation(Setting.class);

  private record Required(@Setting String component) {}

  /** A string in which references such as {@code ${NAME}} are already resolved. */
  private record Resolved(String text) {}

  /** Joins a setting's parent path and name with a dot. Either may be empty. */
  static String child(String path, String name) {
    return path.isEmpty() || name.isEmpty() ? path + name : path + "." + name;
  }

  /**
   * Converts a YAML section to a record of the given type. An absent section gets the defaults.
   *
   * @throws SettingException if a setting is unknown, missing or invalid
   */
  Object record(String path, Class<?> type, Object node) {
    RecordComponent[] components = type.getRecordComponents();
    List<String> knownKeys = Arrays.stream(components).map(RecordComponent::getName).toList();
    Setting first = components[0].getAnnotation(Setting.class);
    boolean shorthand = first != null && first.shorthand();
    Map<?, ?> section = shorthand ? expandShorthand(path, node, knownKeys) : section(path, node);
    section.forEach((name, value) -> validateKey(path, name.toString(), value, knownKeys));
    Object[] values = new Object[components.length];
    Class<?>[] types = new Class<?>[components.length];
    for (int i = 0; i < components.length; i++) {
      Setting setting = components[i].getAnnotation(Setting.class);
      types[i] = components[i].getType();
      values[i] =
          bind(
              child(path, knownKeys.get(i)),
              components[i].getGenericType(),
              setting == null ? REQUIRED : setting,
              section.get(knownKeys.get(i)));
    }
    try {
      return type.getDeclaredConstructor(types).newInstance(values);
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof SettingException invalid) {
        throw invalid.withParent(path);
      }
      throw new IllegalStateException(
          type + " threw an exception in its constructor", e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(type + " must be a public record", e);
    }
  }

  /**
   * Expands the {@link Setting#shorthand} form {@code section: x} to {@code section: {firstKey:
   * x}}. A section that is already a map is returned unchanged.
   */
  private static Map<?, ?> expandShorthand(String path, Object node, List<String> knownKeys) {
    if (node.equals(NOT_SET)) {
      throw new SettingException(path, "is missing; set it, or remove the entry");
    }
    if (node instanceof String text) {
      return Map.of(knownKeys.get(0), new Resolved(text));
    }
    if (node instanceof Map<?, ?> section && knownKeys.containsAll(section.keySet())) {
      return section;
    }
    // The unknown key is not shown, because it may be part of an unquoted secret.
    throw new SettingException(
        path,
        "must be one value in quotes, or a section with only " + String.join(", ", knownKeys));
  }

  /**
   * Converts a YAML node to the given type, after resolving references such as {@code ${NAME}}. The
   * node is null if the setting is absent.
   */
  private Object bind(String path, Type type, Setting setting, Object node) {
    if (node == null) {
      return bindResolved(path, type, setting, NOT_SET);
    }
    if (node instanceof Resolved resolved) {
      return bindResolved(path, type, setting, resolved.text());
    }
    return bindResolved(path, type, setting, resolve(path, setting, node));
  }

  private Object resolve(String path, Setting setting, Object node) {
    if (!(node instanceof String text)) {
      return node;
    }
    String resolved = references.resolve(path, text);
    return setting.keepsSpaces() ? resolved : resolved.strip();
  }

  private Object bindResolved(String path, Type type, Setting setting, Object node) {
    if (type instanceof ParameterizedType generic) {
      Type[] typeArguments = generic.getActualTypeArguments();
      if (generic.getRawType() == Optional.class) {
        return node.equals(NOT_SET) || isDisabled(path, typeArguments[0], node)
            ? Optional.empty()
            : Optional.of(bindResolved(path, typeArguments[0], setting, node));
      }
      return generic.getRawType() == List.class
          ? list(path, typeArguments[0], setting, node)
          : map(path, typeArguments[1], setting, node);
    }
    Class<?> rawType = (Class<?>) type;
    ValueType<?> valueType =
        rawType.isEnum() ? ValueType.ofEnum(rawType) : ValueType.ALL.get(rawType);
    if (valueType == null && rawType.isRecord()) {
      return record(path, rawType, node);
    }
    if (!(node instanceof String text)) {
      throw new SettingException(path, "must be one value, not " + kind(node));
    }
    if (rawType == Path.class) {
      String file = (String) ValueType.ALL.get(String.class).read(path, text, setting);
      return references.directory().resolve(file).normalize();
    }
    if (rawType == KafkaAccess.class) {
      return KafkaAccess.read(
          path, text.isEmpty() ? text : references.directory().resolve(text).toString());
    }
    return valueType.read(path, text, setting);
  }

  /** Returns whether {@link Setting#emptyDisablesSection} switches this section off. */
  private boolean isDisabled(String path, Type type, Object node) {
    if (!(type instanceof Class<?> rawType
        && rawType.isRecord()
        && node instanceof Map<?, ?> section)) {
      return false;
    }
    RecordComponent first = rawType.getRecordComponents()[0];
    Setting setting = first.getAnnotation(Setting.class);
    return setting != null
        && setting.emptyDisablesSection()
        && section.get(first.getName()) instanceof String text
        && references.resolve(child(path, first.getName()), text).isBlank();
  }

  private List<Object> list(String path, Type elementType, Setting setting, Object node) {
    if (setting.bracketsOptional() && node instanceof String && !node.equals(NOT_SET)) {
      return List.of(bindResolved(path, elementType, REQUIRED, node));
    }
    if (!(node instanceof List) && !node.equals(NOT_SET)) {
      throw new SettingException(
          path,
          "must be a list such as [one, two], not "
              + kind(node)
              + RemovedSettings.hintForList(path));
    }
    List<Object> bound = new ArrayList<>();
    for (Object element : node instanceof List<?> list ? list : List.of()) {
      String elementPath = path + "[" + bound.size() + "]";
      Object value = element == null ? NOT_SET : resolve(elementPath, setting, element);
      bound.add(bindResolved(elementPath, elementType, REQUIRED, value));
    }
    ValueType.validateSize(path, bound.size(), setting);
    return List.copyOf(bound);
  }

  private Map<String, Object> map(String path, Type elementType, Setting setting, Object node) {
    Map<String, Object> bound = new LinkedHashMap<>();
    section(path, node)
        .forEach(
            (key, value) -> {
              String name = key.toString();
              bound.put(name, bind(child(path, name), elementType, REQUIRED, value));
            });
    ValueType.validateSize(path, bound.size(), setting);
    return Collections.unmodifiableMap(bound);
  }

  private static Map<?, ?> section(String path, Object node) {
    if (node instanceof Map<?, ?> section) {
      return section;
    }
    if (node.equals(NOT_SET)) {
      return Map.of();
    }
    throw new SettingException(path, "must be a section of 'name: value', not " + kind(node));
  }

  private static String kind(Object node) {
    if (node instanceof Map) {
      return "a section";
    }
    return node instanceof List ? "a list" : "one value";
  }

  private void validateKey(String path, String name, Object value, List<String> knownKeys) {
    if (knownKeys.contains(name)) {
      return;
    }
    Optional<String> removed = RemovedSettings.problemOf(child(path, name));
    if (removed.isPresent()) {
      // Copies of the shipped files have the key with an unset variable, which counts as not set.
      if (!(value instanceof String text
          && references.resolve(child(path, name), text).isBlank())) {
        throw new SettingException(child(path, name), removed.get());
      }
    } else {
      throw SettingException.malformed(
          child(path, name),
          "is unknown; did you mean %s? Known here: %s"
              .formatted(
                  NearestName.of(name, knownKeys).orElseThrow(), String.join(", ", knownKeys)));
    }
  }
}
