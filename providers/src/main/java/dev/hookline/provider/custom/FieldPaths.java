package dev.hookline.provider.custom;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.hookline.config.SettingException;
import dev.hookline.provider.json.PathMatcher;
import dev.hookline.provider.json.PathPattern;
import dev.hookline.provider.json.PayloadPath;
import dev.hookline.provider.json.PayloadPath.Kind;
import dev.hookline.provider.json.PayloadPath.Step;
import dev.hookline.provider.json.SenderCopies;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Validates the paths by which a description selects personal data, and finds everything that they
 * may mean. What happens to the selected values is up to the caller.
 */
final class FieldPaths {

  /**
   * Finds a plain key that was probably meant as another notation: a glob, a list, a quoted or
   * escaped key, a placeholder, JSONPath, a JSON Pointer, SQL, an index from the end or a header.
   * It would match nothing.
   */
  private static final Pattern OTHER_NOTATION =
      Pattern.compile("(?i)[*,;/>\"\\\\\\s{}]|^['`-]|['`]$|^[$#]$|^headers?:");

  /** U+FFFD stands for a byte of a file that was not saved as UTF-8. */
  private static final Pattern INVISIBLE = Pattern.compile(PathPattern.INVISIBLE + "|\\ufffd");

  /** What word processors and input methods make of quotes, hyphens, dots, commas and stars. */
  private static final Pattern TYPOGRAPHIC =
      Pattern.compile("[\\p{Pi}\\p{Pf}\\p{Pd}„‚′″´ʼʻ「」『』＂＇−…•、。，．；＊∗［］&&[^-]]");

  /** A quoted key may have such characters, unless it starts with a second pair of quotes. */
  private static final Pattern QUOTED_KEY = Pattern.compile("\\[\"(?![\\p{Pi}„‚])[^\"]+\"]");

  private FieldPaths() {}

  /**
   * Validates one path. {@code key} names the setting in the error message.
   *
   * @param batch see {@link SourceDescription#batchKeys}
   * @param stored the selectors of the event's id, type and time, which the path must not cover
   * @throws SettingException if the path is not understood, or covers the id, type or time
   */
  static void validate(String key, String text, List<String> batch, List<Selector> stored) {
    refuse(key, text, INVISIBLE, text, "invisible or unreadable characters", "type it again");
    refuse(
        key,
        text,
        TYPOGRAPHIC,
        QUOTED_KEY.matcher(text).replaceAll(""),
        "typographic quotes or punctuation",
        "remove them, or use plain ones. If a key is really named so, write it as [\"key\"]");
    PayloadPath path = PayloadPath.parsePattern(key, text);
    // A payload is an object, so a path cannot start with an index.
    if (text.matches("\\[[^\"].*")
        || path.steps().stream()
            .anyMatch(
                step -> step.kind() == Kind.PLAIN && OTHER_NOTATION.matcher(step.key()).find())) {
      throw new SettingException(
          key,
          ("must be a path in the event, in which * stands for a whole name or an array element,"
                  + " such as 'items.*.email'; got '%s'. If a key is really named so, write it as [\"key\"]")
              .formatted(text));
    }
    if (startsAt(batch, path) && path.keys().get(batch.size()).matches("\\*|\\d+")) {
      throw new SettingException(
          key,
          "starts at the element of a batch; remove '%s.' from '%s'"
              .formatted(new PayloadPath(path.steps().subList(0, batch.size() + 1)), text));
    }
    Optional<Selector> covered = findCovered(PathPattern.of(path), stored);
    if (covered.isPresent()) {
      throw new SettingException(
          key,
          "'%s' covers %s, which is stored as the event's id, type or time; narrow the path"
              .formatted(text, covered.get()));
    }
  }

  private static void refuse(
      String key, String path, Pattern characters, String searched, String kind, String advice) {
    String names =
        characters
            .matcher(searched)
            .results()
            .map(found -> found.group().codePointAt(0))
            .distinct()
            .limit(5)
            .map(c -> "U+%04X %s".formatted(c, Objects.toString(Character.getName(c), "")))
            .collect(joining(", "));
    if (!names.isEmpty()) {
      throw new SettingException(
          key,
          "'%.100s' has %s (%s), so it would match nothing; %s"
              .formatted(INVISIBLE.matcher(path).replaceAll("?"), kind, names, advice));
    }
  }

  /**
   * Returns the patterns of valid paths, of their other readings, and of the sender's copies of
   * their fields. None covers the event's id, type or time.
   */
  static List<PathPattern> patterns(
      Collection<String> paths, List<String> batch, List<Selector> stored) {
    return paths.stream()
        .flatMap(text -> readings(text, batch))
        .flatMap(path -> Stream.concat(Stream.of(path), SenderCopies.of(path).stream()))
        .filter(pattern -> findCovered(List.of(pattern), stored).isEmpty())
        .toList();
  }

  /**
   * Returns the top-level fields by which an event is recognised inside an envelope: those of its
   * id and its type. See {@link PathMatcher#PathMatcher}.
   */
  static List<Set<String>> eventFields(SourceDescription description) {
    Stream<String> id = description.id().stream().limit(1);
    return Stream.concat(id, description.type().stream().limit(1))
        .map(text -> Selector.parse("", text))
        .filter(selector -> !selector.isHeader())
        .map(field -> field.paths().stream().map(path -> path.keys().get(0)).collect(toSet()))
        .toList();
  }

  /**
   * Returns a path, and what else it may mean. {@code items.*.email} means {@code items.email} if a
   * single item is not in an array, and so does {@code events.items.email} if {@code each} is
   * {@code events}.
   */
  static Stream<PathPattern> readings(String text, List<String> batch) {
    PayloadPath path = PayloadPath.parsePattern("", text);
    List<Step> steps = path.steps();
    List<Step> withoutArrays = new ArrayList<>(steps);
    if (steps.size() > 2) {
      withoutArrays.subList(1, steps.size() - 1).removeIf(Step::isWildcard);
    }
    List<Step> inElement = steps.subList(startsAt(batch, path) ? batch.size() : 0, steps.size());
    return Stream.of(path, new PayloadPath(withoutArrays), new PayloadPath(inElement))
        .flatMap(reading -> PathPattern.of(reading).stream())
        .distinct();
  }

  private static boolean startsAt(List<String> batch, PayloadPath path) {
    return !batch.isEmpty()
        && path.steps().size() > batch.size()
        && path.keys().subList(0, batch.size()).equals(batch);
  }

  private static Optional<Selector> findCovered(List<PathPattern> path, List<Selector> stored) {
    PathMatcher matcher = new PathMatcher(path, List.of());
    return stored.stream()
        .filter(
            selector -> selector.paths().stream().map(PayloadPath::keys).anyMatch(matcher::covers))
        .findFirst();
  }
}
