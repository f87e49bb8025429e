package dev.hookline.provider.json;

import dev.hookline.config.SettingException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A path into a JSON payload, such as {@code lines.*.amount}, {@code lines[0]} or {@code
 * tags["a.b"]}. Descriptions of sources and typed tables share this syntax, and each setting
 * refuses the steps that it cannot follow.
 */
public record PayloadPath(List<Step> steps) {

  public static final int MAX_LENGTH = 500;

  /** A plain key may end with names in brackets, as the form field {@code user[email]} does. */
  private static final Pattern STEP =
      Pattern.compile(
          "\\[(?<index>\\d+|\\*)]|\\[\"(?<quoted>[^\"]+)\"]"
              + "|(?:^|(?<!^)\\.)(?<plain>[^.\\[\\]|]+(?:\\[[\\p{L}_$][\\p{L}\\p{N}_$ -]*])*)");

  /** How a step is written. */
  public enum Kind {
    /** A key between dots. If it is a number, it is also an array index, counted from 0. */
    PLAIN,
    /** A key in brackets and double quotes. */
    QUOTED,
    /** A number in brackets. */
    INDEX,
    /** {@code *} or {@code [*]}. */
    WILDCARD,
    /** {@code **}, which only {@link #parsePattern} accepts. */
    ANY_DEPTH
  }

  /** One step of a path. The key has no brackets or quotes around it. */
  public record Step(String key, Kind kind) {
    public boolean isWildcard() {
      return kind == Kind.WILDCARD;
    }
  }

  /**
   * Parses a path.
   *
   * @param setting names the path in the error
   * @throws SettingException if the text is not a path
   */
  public static PayloadPath parse(String setting, String text) {
    PayloadPath path = parsePattern(setting, text);
    if (path.steps.stream().anyMatch(step -> step.kind() == Kind.ANY_DEPTH)) {
      throw new SettingException(
          setting,
          "has **, which only 'redact' and 'hash' allow; write out the keys of '%s'"
              .formatted(text));
    }
    return path;
  }

  /** Like {@link #parse}, but also accepts {@code **}, which stands for any number of levels. */
  public static PayloadPath parsePattern(String setting, String text) {
    if (text.isEmpty() || text.length() > MAX_LENGTH || text.startsWith("$.")) {
      throw notAPath(setting, text);
    }
    List<Step> steps = new ArrayList<>();
    Matcher step = STEP.matcher(text);
    int end = 0;
    while (step.find() && step.start() == end) {
      steps.add(toStep(step));
      end = step.end();
    }
    if (end < text.length()) {
      throw notAPath(setting, text);
    }
    if (steps.get(steps.size() - 1).kind() == Kind.ANY_DEPTH) {
      throw new SettingException(
          setting, "needs a key after **, as in '**.email'; got '%s'".formatted(text));
    }
    return new PayloadPath(List.copyOf(steps));
  }

  private static Step toStep(Matcher step) {
    if (step.group("quoted") != null) {
      return new Step(step.group("quoted"), Kind.QUOTED);
    }
    Step named =
        step.group("plain") != null
            ? new Step(step.group("plain"), Kind.PLAIN)
            : new Step(step.group("index"), Kind.INDEX);
    return switch (named.key()) {
      case "*" -> new Step("*", Kind.WILDCARD);
      case "**" -> new Step("**", Kind.ANY_DEPTH);
      default -> named;
    };
  }

  private static SettingException notAPath(String setting, String text) {
    return new SettingException(
        setting,
        ("must be keys between dots, in at most %d characters, such as data.id or lines.*.amount."
                + " Write a key with . [ ] or | as tags[\"a.b\"], and several paths as a list; got '%.100s'")
            .formatted(MAX_LENGTH, text));
  }

  /** Returns the key of each step. */
  public List<String> keys() {
    return steps.stream().map(Step::key).toList();
  }

  /** Returns the keys as one text, which is the same however they were written. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (String key : keys()) {
      if (key.contains(".") || key.contains("[")) {
        text.append("[\"").append(key).append("\"]");
      } else {
        text.append(text.isEmpty() ? "" : ".").append(key);
      }
    }
    return text.toString();
  }
}
