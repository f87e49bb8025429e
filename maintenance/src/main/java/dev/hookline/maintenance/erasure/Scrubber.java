package dev.hookline.maintenance.erasure;

import dev.hookline.maintenance.removal.Erasure;
import dev.hookline.model.Placeholders;
import dev.hookline.provider.custom.CustomSources;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Replaces erased strings by placeholders. It knows only the hashes and lengths of those strings,
 * so it hashes each sequence of whole words that has one of the lengths, and looks the hash up. Not
 * thread-safe.
 *
 * <p>Each erased string has its own placeholder, regardless of case and escaping. Equal values
 * therefore stay equal and different values stay different, so joins and counts still work.
 */
final class Scrubber {

  private static final int MAX_CONTEXT_CHARS = 100;

  /**
   * Matches the text before a login in a mention or a profile URL: {@code @} or {@code
   * ://github.com/}.
   */
  private static final Pattern BEFORE_MENTION =
      Pattern.compile("((?<![\\w./-])[@＠]|://(www\\.)?git(hub|lab)\\.[\\w.-]+/)\\z");

  /**
   * Matches the text before a login in a Jira mention, in an id such as {@code github:ada}, in a
   * URL's query, in a merge commit's subject, or in malformed JSON.
   */
  private static final Pattern BEFORE_LOGIN =
      Pattern.compile(
          "(\\[~|\\b(github|gitlab|gitea|jira|pagerduty):|[?&](username|ownerid)=|#\\d+ from "
              + "|[\"_](login|username)\"\\s*:\\s*\")\\z");

  private static final Pattern AFTER_LOGIN =
      Pattern.compile("@users\\.noreply\\.|" + WordBoundaries.WEB_EDIT);
  private static final Pattern BEFORE_TRAILER_VALUE = Pattern.compile("-by: *\\z");
  private static final Pattern AFTER_TRAILER_VALUE = Pattern.compile("\\z|[\"\r\n]| <");
  private static final Pattern SURNAME = Pattern.compile(" \\p{Lu}\\p{Ll}");

  private static final Pattern PREVIOUS_WORD = Pattern.compile("\\p{L}(\\.? |['’])\\z");
  private static final Pattern NEXT_WORD = Pattern.compile(" \\p{L}");

  private record Match(int start, int end, Erasure erasure) {}

  private final ErasureKey key;
  private final CandidateFilter candidates;
  private final Map<String, Erasure> erasuresByHash = new HashMap<>();
  private final BitSet lengths = new BitSet();

  /**
   * Creates a scrubber for the given erasures. If two erasures of the same string disagree on
   * whether it is an ordinary {@linkplain Term#isWord word}, it is not treated as one, so it is
   * replaced in more places.
   */
  Scrubber(ErasureKey key, Collection<Erasure> erasures) {
    this(key, erasures, CandidateFilter.NONE);
  }

  /** Creates a scrubber for a sweep that needs to read only some texts. */
  Scrubber(ErasureKey key, Collection<Erasure> erasures, CandidateFilter candidates) {
    this.key = key;
    this.candidates = candidates;
    for (Erasure erasure : erasures) {
      erasuresByHash.merge(
          erasure.hash(), erasure, (first, second) -> first.isWord() ? second : first);
      lengths.set(erasure.length());
    }
  }

  /**
   * Creates a scrubber for terms that were not erased yet. It hashes them with a publicly known
   * key, so its placeholders must not be stored.
   */
  static Scrubber forPreview(List<Term> terms) {
    ErasureKey key = new ErasureKey("no hash of a preview is kept");
    return new Scrubber(
        key, terms.stream().map(key::erasureOf).toList(), CandidateFilter.of(terms));
  }

  CandidateFilter candidates() {
    return candidates;
  }

  /**
   * Replaces the erased strings in a text or a JSON document. A one-word match is kept if its field
   * or the text around it suggests that it does not mean the erased person. JSON numbers are not
   * replaced.
   */
  String scrub(String value, FieldRole role) {
    return replace(value, role, /* withNumbers= */ false, /* bySpelling= */ false);
  }

  /** Like {@link #scrub}, but it also replaces JSON numbers. */
  String scrubWithNumbers(String value, FieldRole role) {
    return replace(value, role, /* withNumbers= */ true, /* bySpelling= */ false);
  }

  /**
   * Replaces the erased strings in a payload, or in a value from it. A built-in provider's numbers
   * are kept, because they are ids and counts, which match an erased number only by chance.
   *
   * @param source the event's source; empty if it is unknown
   */
  String scrubEvent(String source, String value, FieldRole role) {
    if (source.isEmpty() || CustomSources.isCustom(source)) {
      return scrubWithNumbers(value, role);
    }
    return role != FieldRole.PERSON && NumberNotation.isNumber(value) ? value : scrub(value, role);
  }

  /**
   * Like {@link #scrubWithNumbers}, but each spelling of a string gets a placeholder of its own.
   * Typed tables need that, because {@code Ann} and {@code ann} are different keys there.
   */
  String scrubBySpelling(String value, FieldRole role) {
    return replace(value, role, /* withNumbers= */ true, /* bySpelling= */ true);
  }

  private String replace(String value, FieldRole role, boolean withNumbers, boolean bySpelling) {
    // Without escapes, each string and number of a JSON document stands between characters that end
    // a word. So one search of the whole text rules out a match, and saves parsing it. However,
    // the parser rewrites a number with an exponent, such as 5.25200e1 to 52.5200.
    if (DecodedText.isPlain(value)
        && !(withNumbers && NumberNotation.mayHaveJsonExponent(value))
        && find(value.toLowerCase(Locale.ROOT)).isEmpty()) {
      return value;
    }
    return JsonStrings.replace(
        value, () -> role, (text, found) -> scrubText(text, found, bySpelling), withNumbers);
  }

  private String scrubText(String original, Supplier<FieldRole> role, boolean bySpelling) {
    DecodedText decoded = DecodedText.of(original);
    List<Match> matches = find(Term.lower(decoded.text()));
    if (matches.isEmpty()) {
      return original;
    }
    StringBuilder result = new StringBuilder();
    int copiedUntil = 0;
    for (Match match : matches) {
      int start = decoded.originalOffset(match.start());
      if (start >= copiedUntil && identifiesPerson(decoded.text(), match, role.get())) {
        int end = decoded.originalOffset(match.end());
        String hash =
            bySpelling ? key.hash(original.substring(start, end)) : match.erasure().hash();
        result.append(original, copiedUntil, start).append(Placeholders.of(hash));
        copiedUntil = end;
      }
    }
    return result.append(original, copiedUntil, original.length()).toString();
  }

  /** Returns the matches from left to right. Longer matches come first at the same offset. */
  private List<Match> find(String text) {
    WordBoundaries boundaries = WordBoundaries.of(text);
    BitSet starts = boundaries.starts();
    List<Match> matches = new ArrayList<>();
    for (int start = starts.nextSetBit(0); start >= 0; start = starts.nextSetBit(start + 1)) {
      for (int length = lengths.length() - 1;
          length > 0;
          length = lengths.previousSetBit(length - 1)) {
        int end = start + length;
        Optional<Erasure> erasure =
            boundaries.ends().get(end) ? lookUp(text.substring(start, end)) : Optional.empty();
        if (erasure.isPresent()) {
          matches.add(new Match(start, end, erasure.get()));
        }
      }
    }
    for (MatchResult number : NumberNotation.findNotPlain(text)) {
      String plain = NumberNotation.plain(number);
      if (lengths.get(plain.length())) {
        lookUp(plain)
            .ifPresent(erasure -> matches.add(new Match(number.start(), number.end(), erasure)));
      }
    }
    matches.sort(Comparator.comparingInt(Match::start).thenComparingInt(match -> -match.end()));
    return matches;
  }

  private Optional<Erasure> lookUp(String candidate) {
    return Optional.ofNullable(erasuresByHash.get(key.hash(candidate)));
  }

  private static boolean identifiesPerson(String text, Match match, FieldRole role) {
    String found = text.substring(match.start(), match.end());
    if (!Term.isSingleWord(found)) {
      return true;
    } else if (role == FieldRole.RESERVED
        || ((role == FieldRole.ACCOUNT_ID || role == FieldRole.OBJECT_ID)
            && found.chars().allMatch(Character::isDigit))) {
      return false;
    } else if (isMarkedAsLogin(text, match)) {
      return true;
    } else if (match.erasure().isWord()) {
      return (role == FieldRole.PERSON || role == FieldRole.ACCOUNT_ID)
          && Term.normalize(text).equals(Term.lower(found));
    } else if (role == FieldRole.PERSON && isPartOfName(text, match)) {
      return false;
    }
    // A capitalized match before a surname is someone else: "Ann Smith" is not the login ann.
    return !Character.isUpperCase(found.charAt(0)) || !follows(text, match.end(), SURNAME);
  }

  /**
   * Returns whether the match is only part of a longer name, such as "ann" in "Mary Ann" or "Ann de
   * Vries". The erased person's own full name is not affected, because it matches as a whole.
   */
  private static boolean isPartOfName(String text, Match match) {
    return PREVIOUS_WORD.matcher(contextBefore(text, match)).find()
        || follows(text, match.end(), NEXT_WORD);
  }

  private static String contextBefore(String text, Match match) {
    return Term.lower(
        text.substring(Math.max(0, match.start() - MAX_CONTEXT_CHARS), match.start()));
  }

  /** Returns whether the characters around a match show that it is a person's login. */
  private static boolean isMarkedAsLogin(String text, Match match) {
    String context = contextBefore(text, match);
    return (BEFORE_MENTION.matcher(context).find() && !text.startsWith("/", match.end()))
        || BEFORE_LOGIN.matcher(context).find()
        || follows(text, match.end(), AFTER_LOGIN)
        || (BEFORE_TRAILER_VALUE.matcher(context).find()
            && follows(text, match.end(), AFTER_TRAILER_VALUE));
  }

  private static boolean follows(String text, int index, Pattern pattern) {
    return pattern.matcher(text).region(index, text.length()).lookingAt();
  }
}
