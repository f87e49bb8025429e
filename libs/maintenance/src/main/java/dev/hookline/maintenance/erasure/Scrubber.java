package dev.hookline.maintenance.erasure;

import dev.hookline.model.Placeholders;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Replaces erased strings in a text. It knows only their hashes and lengths, so it hashes each run
 * of whole words that has such a length. Not thread-safe.
 *
 * <p>Each string has a placeholder of its own, whatever its case and its escapes. So values that
 * were equal stay equal, and others stay different: no join and no number changes.
 */
final class Scrubber {

  private static final int MAX_CACHED = 200_000;
  private static final int MAX_CONTEXT = 100;

  /** Between two letters, these make one word: ann-marie is not ann. */
  private static final String JOINERS = "-_.";

  /** GitLab also names the base branch. Only the usual ones count: ann-marie-patch-1 is Marie's. */
  private static final String WEB_EDIT = "(-(main|master|develop))?-patch-\\d";

  /** What providers append to a login: the branch of a web edit, a site, an avatar. */
  private static final Pattern SUFFIX =
      Pattern.compile(WEB_EDIT + "|\\.git(hub|lab)\\.io\\b|\\.(png|git|keys|gpg)\\b");

  /** What GitHub puts before the branch of a pull request that it reverts. */
  private static final Pattern PREFIX = Pattern.compile("\\brevert-\\d+-");

  /** Mentions of GitHub and Jira, accounts of the catalog, URLs, and the subject of a merge. */
  private static final Pattern BEFORE_LOGIN =
      Pattern.compile(
          "((?<![\\w./-])@|\\[~|\\b(github|gitlab|jira|pagerduty):|://[^/\\s\"]+/((users|repos)/)?"
              + "|\\bgit@[\\w.-]+:|[?&](username|ownerId)=|#\\d+ from )\\z");

  private static final Pattern AFTER_LOGIN = Pattern.compile("@users\\.noreply\\.|" + WEB_EDIT);
  private static final Pattern BEFORE_TRAILER = Pattern.compile("-by: *\\z");
  private static final Pattern AFTER_VALUE = Pattern.compile("\\.?(\\z|[\"\r\n]| <)");
  private static final Pattern SURNAME = Pattern.compile(" \\p{Lu}\\p{Ll}");

  private record Match(int start, int end, Erasure erasure) {}

  private final Key key;
  private final Map<String, Erasure> byHash = new HashMap<>();
  private final BitSet lengths = new BitSet();
  private final Map<String, Optional<Erasure>> cache = new HashMap<>();

  Scrubber(Key key, Collection<Erasure> erasures) {
    this.key = key;
    for (Erasure erasure : erasures) {
      byHash.merge(erasure.hash(), erasure, (first, second) -> first.isWord() ? second : first);
      lengths.set(erasure.length());
    }
  }

  /** Returns the value of a column with placeholders. All else stays, character by character. */
  String scrub(String value, Field column) {
    Decoded decoded = Decoded.of(value);
    List<Match> matches = find(Term.lower(decoded.text()));
    if (matches.isEmpty()) {
      return value;
    }
    NavigableMap<Integer, Field> json = Field.ofJson(value);
    StringBuilder result = new StringBuilder();
    int copied = 0;
    for (Match match : matches) {
      int start = decoded.originalOffset(match.start());
      int end = decoded.originalOffset(match.end());
      Map.Entry<Integer, Field> token = json.floorEntry(start);
      boolean isInOneToken = token == null || token.equals(json.lowerEntry(end));
      if (start >= copied
          && isInOneToken
          && namesPerson(decoded.text(), match, token == null ? column : token.getValue())) {
        result.append(value, copied, start).append(Placeholders.of(match.erasure().hash()));
        copied = end;
      }
    }
    return result.append(value, copied, value.length()).toString();
  }

  /** Returns the matches from left to right, and the longest first of those with one start. */
  private List<Match> find(String text) {
    BitSet starts = new BitSet(text.length());
    BitSet ends = new BitSet(text.length() + 1);
    for (int i = 0; i < text.length(); i++) {
      if (isLetter(text, i)) {
        if (!continues(text, i, -1)) {
          starts.set(i);
        }
        if (!continues(text, i, 1) || (!isLetter(text, i + 1) && follows(text, i + 1, SUFFIX))) {
          ends.set(i + 1);
        }
      }
    }
    PREFIX.matcher(text).results().forEach(prefix -> starts.set(prefix.end()));
    List<Match> matches = new ArrayList<>();
    for (int start = starts.nextSetBit(0); start >= 0; start = starts.nextSetBit(start + 1)) {
      for (int end = ends.previousSetBit(start + lengths.length());
          end > start;
          end = ends.previousSetBit(end - 1)) {
        Optional<Erasure> erasure =
            lengths.get(end - start) ? lookUp(text.substring(start, end)) : Optional.empty();
        if (erasure.isPresent()) {
          matches.add(new Match(start, end, erasure.get()));
        }
      }
    }
    return matches;
  }

  private Optional<Erasure> lookUp(String candidate) {
    if (cache.size() >= MAX_CACHED) {
      cache.clear();
    }
    return cache.computeIfAbsent(
        candidate, text -> Optional.ofNullable(byHash.get(key.hash(text))));
  }

  private static boolean namesPerson(String text, Match match, Field field) {
    String found = text.substring(match.start(), match.end());
    if (field == Field.LITERAL
        || (field == Field.ACCOUNT_ID && found.chars().allMatch(Character::isDigit))) {
      return false;
    } else if (!Term.isSingle(found)) {
      return true;
    } else if (field == Field.NAME_IN_JSON) {
      return false;
    }
    String before =
        Term.lower(text.substring(Math.max(0, match.start() - MAX_CONTEXT), match.start()));
    if (BEFORE_LOGIN.matcher(before).find() || follows(text, match.end(), AFTER_LOGIN)) {
      return true;
    } else if (!match.erasure().isWord()) {
      // Ann Smith is somebody else.
      return !Character.isUpperCase(found.charAt(0)) || !follows(text, match.end(), SURNAME);
    }
    boolean startsValue = before.isEmpty() || before.endsWith("\"");
    boolean endsValue = follows(text, match.end(), AFTER_VALUE);
    return switch (field) {
      case PERSON, ACCOUNT_ID -> startsValue && endsValue;
      case OWNED ->
          startsValue && (text.startsWith(":", match.end()) || text.startsWith("/", match.end()));
      default -> endsValue && BEFORE_TRAILER.matcher(before).find();
    };
  }

  private static boolean follows(String text, int index, Pattern pattern) {
    return pattern.matcher(text).region(index, text.length()).lookingAt();
  }

  /** Returns whether the word goes on after (1) or before (-1) a letter. */
  private static boolean continues(String text, int index, int direction) {
    return isLetter(text, index + direction)
        || (isLetter(text, index + 2 * direction)
            && JOINERS.indexOf(text.charAt(index + direction)) >= 0);
  }

  /** Letters, digits and accents, as in {@link Term#normalize}. */
  private static boolean isLetter(String text, int index) {
    if (index < 0 || index >= text.length()) {
      return false;
    }
    int letter =
        Character.isLowSurrogate(text.charAt(index))
            ? text.codePointBefore(index + 1)
            : text.codePointAt(index);
    int type = Character.getType(letter);
    return Character.isLetterOrDigit(letter)
        || type == Character.NON_SPACING_MARK
        || type == Character.COMBINING_SPACING_MARK;
  }
}
