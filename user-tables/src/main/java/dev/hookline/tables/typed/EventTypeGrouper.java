package dev.hookline.tables.typed;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Groups event types by the object that they describe, from what is shipped, from their payloads,
 * or else from their names.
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
   *
   * @param shapes reads the payloads of the types that are not shipped, if there are several
   */
  static Map<String, List<String>> group(
      String source, List<String> types, Function<List<String>, Map<String, ObjectShape>> shapes) {
    Map<String, List<String>> shipped = new LinkedHashMap<>();
    Models.of(source).forEach(model -> shipped.put(model.object(), model.eventTypes()));
    Map<String, List<String>> objects = new LinkedHashMap<>(shipped);
    objects.values().removeIf(all -> Collections.disjoint(all, types));
    List<String> others = new ArrayList<>(types);
    objects.values().forEach(others::removeAll);

    List<String> subjects = others.stream().map(EventTypeGrouper::withoutVerb).toList();
    Map<String, String> names = new LinkedHashMap<>();
    for (String type : others) {
      String name = guessObject(type, subjects);
      // orders/edited is left out of the shipped orders on purpose.
      names.put(type, shipped.containsKey(name) ? type : name);
    }
    for (List<String> group : join(names, others.size() > 1 ? shapes.apply(others) : Map.of())) {
      Stream.of(
              commonName(group.stream().map(names::get).toList()),
              names.get(group.getFirst()),
              group.getFirst())
          .filter(name -> !name.isEmpty() && !objects.containsKey(name))
          .findFirst()
          .ifPresent(
              name ->
                  objects.put(
                      name,
                      group.stream()
                          .sorted(Comparator.comparing(EventTypeGrouper::stage))
                          .toList()));
    }
    return objects;
  }

  /**
   * Joins the types whose payloads are of one kind, then those that are named after one object, and
   * last those whose payloads are merely alike. No group gets two types whose payloads differ.
   */
  private static List<List<String>> join(
      Map<String, String> names, Map<String, ObjectShape> shapes) {
    List<String> types = List.copyOf(names.keySet());
    Map<List<String>, ObjectShape.Likeness> likeness = new HashMap<>();
    shapes.forEach(
        (a, shape) ->
            shapes.forEach((b, other) -> likeness.put(List.of(a, b), shape.compareWith(other))));
    List<List<String>> groups = new ArrayList<>();
    types.forEach(type -> groups.add(new ArrayList<>(List.of(type))));
    BiPredicate<String, String> differ =
        (a, b) -> likeness.get(List.of(a, b)) == ObjectShape.Likeness.DIFFERENT;
    for (BiPredicate<String, String> belong :
        List.<BiPredicate<String, String>>of(
            (a, b) -> likeness.get(List.of(a, b)) == ObjectShape.Likeness.SAME,
            (a, b) -> Objects.equals(names.get(a), names.get(b)),
            (a, b) -> likeness.get(List.of(a, b)) == ObjectShape.Likeness.ALIKE)) {
      for (int i = 0; i < groups.size(); i++) {
        for (int j = i + 1; j < groups.size(); j++) {
          if (anyPair(groups.get(i), groups.get(j), belong)
              && !anyPair(groups.get(i), groups.get(j), differ)) {
            groups.get(i).addAll(groups.remove(j));
            // The larger group may now attract one that was passed over.
            j = i;
          }
        }
      }
    }
    groups.forEach(group -> group.sort(Comparator.comparing(types::indexOf)));
    return groups;
  }

  private static boolean anyPair(
      List<String> first, List<String> second, BiPredicate<String, String> test) {
    return first.stream().anyMatch(a -> second.stream().anyMatch(b -> test.test(a, b)));
  }

  /** Returns {@code ticket} for {@code ticket.user} and {@code ticket.agent}; may be empty. */
  private static String commonName(List<String> names) {
    String common = names.getFirst();
    for (String name : names) {
      while (!common.isEmpty() && !name.matches(Pattern.quote(common) + "([\\W_A-Z].*)?")) {
        common = common.substring(0, common.length() - 1);
      }
    }
    return common;
  }

  /** Returns whether these are all types of a shipped object. */
  static boolean isShipped(String source, List<String> types) {
    return Models.of(source).stream().anyMatch(object -> object.allTypes().equals(types));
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
   * pullrequest.id}. Otherwise it must name what all the types start with, so {@code
   * ticket.tag.deleted} does not delete a ticket, but {@code ticket.agent.deleted} does.
   *
   * @param idPath in snake_case
   */
  static boolean mayDelete(String type, List<String> idPath, List<String> types) {
    String owner =
        Stream.concat(
                idPath.subList(0, idPath.size() - 1).stream(),
                Stream.of(idPath.getLast().replaceFirst("_?[a-z]*$", "")))
            .filter(key -> !key.isEmpty() && !key.matches(DraftKey.ENVELOPE))
            .reduce((outer, inner) -> inner)
            .orElseGet(() -> commonSubject(types));
    String subject = subjectOf(type);
    return isDeletion(type)
        && !Models.isKeptBy(type)
        && (subject.isEmpty()
            || subject.replace("_", "").matches(".*" + owner.replace("_", "") + "(e?s)?"));
  }

  /** Returns whether a type creates the object of these types, and not only a part of it. */
  static boolean createsWhole(String type, List<String> types) {
    return isCreation(type) && subjectOf(type).equals(commonSubject(types));
  }

  private static String commonSubject(List<String> types) {
    return commonName(types.stream().map(EventTypeGrouper::subjectOf).toList());
  }

  private static String subjectOf(String type) {
    return SampledField.toSnakeCase(withoutVerb(type))
        .replaceFirst("_(soft|hard|permanently|admin|agent|operator)$", "");
  }

  /** Returns whether a type that follows a deletion may undo it, unlike an update or a purge. */
  static boolean mayRestore(String type) {
    return stage(type) == 2
        && !endsWith(type, "(chang|edit|modifi|purg|eras|expir|redact|remov|archiv)ed?");
  }

  static boolean isClosing(String type) {
    return endsWith(type, "closed?|merged?|(re)?solved?|completed?");
  }

  static boolean isCreation(String type) {
    return endsWith(type, "created?");
  }

  static boolean isDeletion(String type) {
    return endsWith(type, "deleted?|destroy(ed)?");
  }

  /**
   * Takes {@code order.payment_failed} for an order's event if a type such as {@code order.paid}
   * exists. What is created or deleted, as in {@code order.note_created}, is an object of its own.
   */
  private static String guessObject(String type, List<String> subjects) {
    String parent = type.strip().replaceFirst("[./:]([a-z_]+|[A-Z_]+)$", "");
    boolean isOwnObject = endsWith(type, "created?") || isDeletion(type);
    String name = subjects.contains(parent) && !isOwnObject ? parent : withoutVerb(type);
    return name.isEmpty() ? "unnamed" : name;
  }

  static String withoutVerb(String type) {
    return ACTION.matcher(type.strip()).replaceFirst("");
  }

  private static int stage(String type) {
    if (endsWith(type, EventWords.CREATION)) {
      return 0;
    } else if (endsWith(type, "updated?")) {
      return 1;
    }
    return isDeletion(type) ? 3 : 2;
  }

  private static boolean endsWith(String type, String verbs) {
    return SampledField.toSnakeCase(type.strip()).matches("(.*_)?(" + verbs + ")(_v\\d+)?");
  }
}
