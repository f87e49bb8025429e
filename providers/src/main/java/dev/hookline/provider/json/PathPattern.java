package dev.hookline.provider.json;

import dev.hookline.provider.json.PayloadPath.Kind;
import dev.hookline.provider.json.PayloadPath.Step;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The steps of a path that are still to be matched. A {@link PathMatcher} holds a set of these for
 * each value that it visits.
 *
 * <p>Patterns are compared by identity, and each holds its successors, because a step is taken for
 * every field of a payload.
 */
public final class PathPattern {

  /** The characters that have no glyph, or look like a plain space. */
  public static final String INVISIBLE =
      "[\\p{Cc}\\p{Cf}\\p{Z}\\u034f\\u115f\\u1160\\u2800\\u3164\\ufe00-\\ufe0f\\uffa0&&[^ ]]";

  private static final Pattern INVISIBLE_CHARACTER = Pattern.compile(INVISIBLE);

  /** Separates the keys in the name of a flattened field, such as "a.b" or "a[b]". */
  private static final Pattern SEPARATOR = Pattern.compile("[.\\[\\]]+");

  /** One step of a pattern. */
  sealed interface Move {}

  /**
   * Descends into the field or element with this name.
   *
   * @param isGuess whether the step stands for a place where some senders put a copy
   */
  record Key(String name, boolean isGuess) implements Move {}

  /** Stays at an object, if one of its string fields matches as {@code name=value}. */
  record Label(Pattern field) implements Move {}

  /** {@code *} descends one level, and {@code **} any number of levels, including none. */
  enum Wildcard implements Move {
    ONE,
    ANY_DEPTH
  }

  private final List<Move> moves;
  private final boolean isNamed;

  /** The same steps, with the opposite {@link #isNamed}. */
  private final PathPattern twin;

  /** The steps after the first; this pattern itself if it has none. */
  private final PathPattern tail;

  PathPattern(List<Move> moves) {
    this.moves = List.copyOf(moves);
    isNamed = false;
    tail = moves.isEmpty() ? this : new PathPattern(moves.subList(1, moves.size()));
    twin = new PathPattern(this);
  }

  private PathPattern(PathPattern unnamed) {
    moves = unnamed.moves;
    isNamed = true;
    tail = unnamed.tail;
    twin = unnamed;
  }

  List<Move> moves() {
    return moves;
  }

  /**
   * Returns whether the user's path has named the current value, and not reached it by a wildcard
   * or a guess.
   */
  boolean isNamed() {
    return isNamed;
  }

  private PathPattern named(boolean byName) {
    return byName == isNamed ? this : twin;
  }

  /**
   * Returns the patterns of a path: as it is written, and with its keys split, because {@code
   * user[email]} and {@code ["user.email"]} may also mean {@code user.email}.
   */
  public static List<PathPattern> of(PayloadPath path) {
    List<Move> written = new ArrayList<>();
    List<Move> split = new ArrayList<>();
    for (Step step : path.steps()) {
      if (step.isWildcard() || step.kind() == Kind.ANY_DEPTH) {
        Move wildcard = step.isWildcard() ? Wildcard.ONE : Wildcard.ANY_DEPTH;
        written.add(wildcard);
        split.add(wildcard);
      } else {
        String name = normalize(step.key());
        written.add(new Key(name, false));
        SEPARATOR.splitAsStream(name).forEach(key -> split.add(new Key(key, false)));
      }
    }
    return Stream.of(written, split)
        .filter(moves -> !moves.isEmpty())
        .distinct()
        .map(PathPattern::new)
        .toList();
  }

  /** Gives names that look the same one spelling, such as the two encodings of an accent. */
  private static String normalize(String name) {
    for (int i = 0; i < name.length(); i++) {
      if (name.charAt(i) < ' ' || name.charAt(i) > '~') {
        String composed = Normalizer.normalize(name, Normalizer.Form.NFKC);
        return INVISIBLE_CHARACTER.matcher(composed).replaceAll("");
      }
    }
    return name;
  }

  /** Returns this pattern with {@code **} in front. */
  public PathPattern atAnyDepth() {
    return after(List.of(Wildcard.ANY_DEPTH));
  }

  PathPattern after(List<Move> start) {
    return new PathPattern(Stream.concat(start.stream(), moves.stream()).toList());
  }

  PathPattern next(boolean byName) {
    return tail.named(byName);
  }

  boolean startsWithKey(String name) {
    return !moves.isEmpty() && moves.get(0) instanceof Key key && key.name().equals(name);
  }

  boolean selectsFirstElement() {
    return moves.get(0) == Wildcard.ONE || startsWithKey("0");
  }

  /** Adds this pattern, and what remains of it if a leading {@code **} stands for no level. */
  void addTo(Set<PathPattern> patterns) {
    patterns.add(this);
    if (!moves.isEmpty() && moves.get(0) == Wildcard.ANY_DEPTH) {
      next(isNamed).addTo(patterns);
    }
  }

  /** Descends into a field by its whole name, and also by the keys in a flattened name. */
  static Set<PathPattern> followField(Set<PathPattern> patterns, String field) {
    String name = normalize(field);
    Set<PathPattern> remaining = follow(patterns, name, /* isElement= */ false);
    if (name.contains(".") || name.contains("[")) {
      Set<PathPattern> byKeys = patterns;
      for (String key : SEPARATOR.split(name, 0)) {
        byKeys = follow(byKeys, key, !key.isEmpty() && key.chars().allMatch(Character::isDigit));
      }
      remaining.addAll(byKeys);
    }
    return remaining;
  }

  /**
   * Descends into a field or array element, and returns the unmatched rest of each pattern that
   * still applies there. For example, {@code a.b} becomes {@code b} inside the field {@code a}.
   */
  static Set<PathPattern> follow(Set<PathPattern> patterns, String name, boolean isElement) {
    Set<PathPattern> remaining = new HashSet<>();
    for (PathPattern rest : patterns) {
      if (rest.moves.isEmpty()) {
        remaining.add(rest);
      } else if (rest.moves.get(0) == Wildcard.ANY_DEPTH) {
        rest.named(false).addTo(remaining);
      } else if (rest.moves.get(0) == Wildcard.ONE) {
        rest.next(false).addTo(remaining);
      } else if (rest.moves.get(0) instanceof Key key && key.name().equals(name)) {
        rest.next(!key.isGuess()).addTo(remaining);
      } else if (isElement) {
        remaining.add(rest.named(rest.isNamed && !rest.selectsFirstElement()));
      }
    }
    return remaining;
  }
}
