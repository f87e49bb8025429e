package dev.hookline.tables.typed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Groups event types by the object that they describe, from what is shipped or from their names.
 */
final class EventTypeGrouper {

  private static final Pattern DELETING_VERB =
      Pattern.compile("(?i)(soft[\\W_]?)?(delete|destroy|remove|trash)(e?d)?(?=([\\W_]v\\d+)?$)");

  /** The verb at the end of {@code order.paid}, {@code orders/create} or {@code OrderShipped}. */
  private static final Pattern ACTION =
      Pattern.compile(
          "(^|[\\W_]|(?<=[a-z])(?=[A-Z]))([A-Z]?[a-z]+ed|[A-Z]+ED|(?i:create|update|delete|destroy|paid|sent))([\\W_]v\\d+)?$");

  private EventTypeGrouper() {}

  /**
   * Returns the types of each object that has one of these types, in the order in which they
   * happen. The shipped objects come first and have all their types. The others keep the given
   * order, except that creations and updates come first, and deletions last.
   */
  static Map<String, List<String>> group(String source, List<String> types) {
    Map<String, List<String>> shipped = new LinkedHashMap<>();
    ShippedObject.of(source).forEach((name, object) -> shipped.put(name, object.allTypes()));
    BuiltInObject.of(source).forEach((name, object) -> shipped.put(name, object.eventTypes()));
    Map<String, List<String>> objects = new LinkedHashMap<>(shipped);
    objects.values().removeIf(all -> Collections.disjoint(all, types));
    List<String> others = new ArrayList<>(types);
    objects.values().forEach(others::removeAll);

    List<String> subjects = others.stream().map(EventTypeGrouper::withoutVerb).toList();
    Map<String, List<String>> guessed = new LinkedHashMap<>();
    for (String type : others) {
      String name = guessObject(type, subjects);
      // orders/edited is left out of the shipped orders on purpose.
      guessed
          .computeIfAbsent(shipped.containsKey(name) ? type : name, any -> new ArrayList<>())
          .add(type);
    }
    guessed.values().forEach(all -> all.sort(Comparator.comparing(EventTypeGrouper::stage)));
    guessed.forEach(objects::putIfAbsent);
    return objects;
  }

  /** Returns whether these are all types of a shipped object. */
  static boolean isShipped(String source, List<String> types) {
    return ShippedObject.of(source).values().stream()
        .anyMatch(object -> object.allTypes().equals(types));
  }

  /**
   * Returns the names that the restores of these deletions may have, such as {@code order.restored}
   * and {@code order.undeleted} for {@code order.deleted}.
   */
  static List<String> restoresOf(List<String> deletions) {
    List<String> restores = new ArrayList<>();
    for (String deletion : deletions) {
      Matcher verb = DELETING_VERB.matcher(deletion);
      if (verb.find()) {
        String found = verb.group();
        List<String> opposites =
            verb.group(3) == null
                ? List.of("restore", "undelete", "untrash")
                : List.of("restored", "undeleted", "untrashed");
        opposites.forEach(opposite -> restores.add(verb.replaceFirst(inCaseOf(found, opposite))));
      }
    }
    return restores.stream().distinct().toList();
  }

  private static String inCaseOf(String example, String word) {
    String upper = word.toUpperCase(Locale.ROOT);
    if (Character.isLowerCase(example.charAt(0))) {
      return word;
    }
    return Character.isLowerCase(example.charAt(1)) ? upper.charAt(0) + word.substring(1) : upper;
  }

  /**
   * Returns whether a type may delete the object whose id is at a path. If the path names an
   * object, the type must name it too: {@code pullrequest:comment_deleted} does not delete {@code
   * pullrequest.id}.
   *
   * @param idPath in snake_case
   */
  static boolean mayDelete(String type, List<String> idPath) {
    String owner =
        idPath.subList(0, idPath.size() - 1).stream()
            .filter(key -> !key.matches("data|object|payload|resource|entity|detail|content|event"))
            .reduce((outer, inner) -> inner)
            .orElse("");
    String subject =
        SampledField.toSnakeCase(withoutVerb(type)).replaceFirst("_(soft|hard|permanently)$", "");
    return isDeletion(type)
        && !ShippedObject.isKeptBy(type)
        && (subject.isEmpty()
            || subject.replace("_", "").matches(".*" + owner.replace("_", "") + "(e?s)?"));
  }

  static boolean isDeletion(String type) {
    return endsWith(type, "deleted?|destroy(ed)?");
  }

  /**
   * Takes {@code order.payment_failed} for an order's event if a type such as {@code order.paid}
   * exists. What is created or deleted, as in {@code order.note_created}, is an object of its own.
   */
  private static String guessObject(String type, List<String> subjects) {
    String parent = type.replaceFirst("[./:][a-z_]+$", "");
    boolean isOwnObject = endsWith(type, "created?") || isDeletion(type);
    String name = subjects.contains(parent) && !isOwnObject ? parent : withoutVerb(type);
    return name.isEmpty() ? "unnamed" : name;
  }

  static String withoutVerb(String type) {
    return ACTION.matcher(type).replaceFirst("");
  }

  private static int stage(String type) {
    if (endsWith(type, "created?")) {
      return 0;
    } else if (endsWith(type, "updated?")) {
      return 1;
    }
    return isDeletion(type) ? 3 : 2;
  }

  private static boolean endsWith(String type, String verbs) {
    return SampledField.toSnakeCase(type).matches("(.*_)?(" + verbs + ")(_v\\d+)?");
  }
}
