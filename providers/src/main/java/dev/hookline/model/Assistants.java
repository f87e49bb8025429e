package dev.hookline.model;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Detects which AI assistant helped with a change, from a trailer such as {@code Co-authored-by} in
 * a commit message or a pull request's description. The result is always a name from a fixed list,
 * never text from the message.
 */
final class Assistants {
  /**
   * An assistant and the patterns that recognise it in lower-case text.
   *
   * @param isFirstName whether a person could have the same name, as with Claude. The name alone
   *     then does not identify the assistant in a trailer that may credit a person
   * @param word matches its name at the start of a trailer's value
   * @param address matches its email addresses
   */
  private record Assistant(String name, boolean isFirstName, Pattern word, Pattern address) {}

  private static final String GITHUB = "@users\\.noreply\\.github\\.com";
  private static final String NO_ADDRESS = "(?!)";

  private static final List<Assistant> ALL =
      List.of(
          firstName("Claude", "(anthropic[ -])?claude", "(noreply|claude)@anthropic\\.com"),
          product("Copilot", "(github[ -])?copilot", "copilot(@github\\.com|" + GITHUB + ")"),
          product("Cursor", "cursor(agent)?", "cursoragent@cursor\\.com"),
          product("Codex", "((openai|chatgpt)[ -])?codex", "codex@openai\\.com"),
          product("ChatGPT", "(openai )?(chatgpt|gpt(-\\d\\w?)?)", "noreply@openai\\.com"),
          firstName("Gemini", "(google )?gemini", "gemini[\\w-]*@google\\.com"),
          firstName("Devin", "devin", "devin@cognition\\.ai"),
          firstName("Jules", "(google[ -](labs-)?)?jules", NO_ADDRESS),
          firstName("Aider", "aider", "(aider|noreply)@aider\\.chat"),
          product("Amazon Q", "amazon[ -]q([ -]developer)?", NO_ADDRESS),
          firstName("Amp", "amp", "amp@ampcode\\.com"),
          firstName("Cline", "cline", NO_ADDRESS),
          product("CodeRabbit", "coderabbit(ai)?", NO_ADDRESS),
          firstName("Junie", "junie", "junie@jetbrains\\.com"),
          firstName("Kiro", "kiro", NO_ADDRESS),
          product("OpenCode", "opencode", "noreply@opencode\\.ai"),
          product("OpenHands", "openhands", "openhands@all-hands\\.dev"),
          product("Qwen", "qwen(-coder)?", "qwen-coder@alibabacloud\\.com"),
          product("Windsurf", "windsurf", NO_ADDRESS),
          firstName("Unnamed", "llm|ai(?=$| assistant| agent)", NO_ADDRESS));

  /**
   * Matches a git trailer such as {@code Co-authored-by}, or a footer such as "Generated with
   * [Claude Code](...)" after an emoji.
   */
  private static final Pattern LINE =
      Pattern.compile(
          "(?i)\n[^\\w\r\n>\\[`\"'-]{0,8}+(?:(co-authored-by):|(?:ai-)?(?:assisted|generated|made)"
              + "(?:-by:|-with:| with)) {0,8}+\\[?([^\r\n]{1,160})");

  /**
   * Matches a suffix that shows a name to be a product and not a person, such as "Code" or "4"
   * after "Claude".
   */
  private static final Pattern VARIANT =
      Pattern.compile(
          "\\[bot]| \\d| <noreply@(anthropic|google|openai)\\.com>|[ -](code|cli|agent|ai|assistant|swe|autofix|opus|sonnet|haiku)\\b");

  /**
   * Matches the delimiter after an assistant's name, such as the colon in {@code
   * Claude:claude-opus-4} or the end of the text.
   */
  private static final Pattern END = Pattern.compile("\\.?$|[:/,\\]]|-\\d| ?[(<]| (via|in) ");

  private Assistants() {}

  /**
   * Returns the first AI assistant named in a message's trailers or footer; empty if there is none.
   */
  static String find(String message) {
    Matcher line = LINE.matcher(message);
    while (line.find()) {
      String value = line.group(2).strip().toLowerCase(Locale.ROOT);
      // Some projects thank people with Assisted-by, and then give their address.
      boolean mayBePerson = line.group(1) != null || value.contains("@");
      for (Assistant assistant : ALL) {
        if (assistant.address().matcher(value).find() || isNamed(assistant, value, mayBePerson)) {
          return assistant.name();
        }
      }
    }
    return "";
  }

  private static boolean isNamed(Assistant assistant, String value, boolean mayBePerson) {
    Matcher word = assistant.word().matcher(value);
    if (!word.lookingAt()) {
      return false;
    }
    String rest = value.substring(word.end());
    return VARIANT.matcher(rest).lookingAt()
        || (END.matcher(rest).lookingAt() && !(assistant.isFirstName() && mayBePerson));
  }

  private static Assistant product(String name, String word, String address) {
    return new Assistant(name, false, Pattern.compile(word), address(address));
  }

  private static Assistant firstName(String name, String word, String address) {
    return new Assistant(name, true, Pattern.compile(word), address(address));
  }

  private static Pattern address(String address) {
    return Pattern.compile("<(\\d+\\+)?(" + address + ")>");
  }
}
