package dev.hookline.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MentionsTest {

  @Test
  void readsEveryKindOfReference() {
    assertThat(
            Mentions.parse(
                """
    Revert "SHOP-12 Round up (#7)" (#9)

    This reverts commit 0123abc. Reverts acme/shop#7, see (#8) and xSHOP-13.
    (cherry picked from commit 4567def)
    Fixes #3
    Co-authored-by: Ada <ada@example.org>
    Co-authored-by: Claude <noreply@anthropic.com>
    """))
        .isEqualTo(
            new Mentions(
                List.of("4567def"),
                List.of("0123abc"),
                List.of("acme/shop#7"),
                "SHOP-12 Round up (#7)",
                List.of("7", "9"),
                List.of("SHOP-12"),
                List.of("#3"),
                "Claude",
                List.of("0123abc", "4567def")));
    assertThat(Mentions.parse("Fix a typo")).isEqualTo(Mentions.NONE);
  }

  @Test
  void aRevertedMergeRequestIsOfTheSameRepository() {
    assertThat(Mentions.parse("Undo\n\nThis reverts merge request !12").revertedPullRequests())
        .containsExactly("#12");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          Claude    | Co-Authored-By: Claude <noreply@anthropic.com>
          Claude    | Co-Authored-By: Claude Opus 4.5 (1M context) <noreply@anthropic.com>
          Claude    | Co-authored-by: claude[bot] <209825114+claude[bot]@users.noreply.github.com>
          Claude    | 🤖 Generated with [Claude Code](https://claude.com/claude-code)
          Claude    | Assisted-by: Claude:claude-opus-4
          Claude    | Assisted-by: Claude
          Copilot   | Co-authored-by: Copilot <175728472+Copilot@users.noreply.github.com>
          Copilot   | Co-authored-by: copilot-swe-agent[bot] <198982749+Copilot@users.noreply.github.com>
          Copilot   | Generated-by: GitHub Copilot
          Cursor    | Co-authored-by: Cursor Agent <cursoragent@cursor.com>
          Cursor    | Made-with: Cursor
          Cursor    | Assisted-by: Cursor/claude-4-sonnet
          Codex     | Co-authored-by: Codex <noreply@openai.com>
          Codex     | Assisted-by: Codex:GPT-5.5
          ChatGPT   | Assisted-by: GPT-5
          Devin     | Co-Authored-By: Devin AI <158243242+devin-ai-integration[bot]@users.noreply.github.com>
          Gemini    | Co-authored-by: gemini-code-assist[bot] <176961590+gemini-code-assist[bot]@users.noreply.github.com>
          Gemini    | Co-Authored-By: Gemini <noreply@google.com>
          Gemini    | Generated-by: Gemini 2.5 Pro
          Aider     | Co-authored-by: aider (claude-sonnet-4-5) <aider@aider.chat>
          Jules     | Co-authored-by: google-labs-jules[bot] <161369871+google-labs-jules[bot]@users.noreply.github.com>
          Unnamed   | Assisted-by: LLM
          ~~        | Co-authored-by: Claude <claude@example.org>
          ~~        | Co-authored-by: Claude Monet <claude.monet@anthropic.com>
          ~~        | Co-authored-by: Claude Aiken <1+claude-aiken@users.noreply.github.com>
          ~~        | Co-authored-by: Devin <12+devin@users.noreply.github.com>
          ~~        | Co-authored-by: Jules Verne <jules@google.com>
          ~~        | Co-authored-by: Ai Tanaka <ai@example.org>
          ~~        | Co-authored-by: dependabot[bot] <49699333+dependabot[bot]@users.noreply.github.com>
          ~~        | Assisted-by: Devin Smith
          ~~        | Assisted-by: Claude <claude@example.org>
          ~~        | Generated-by: protoc 3.21
          ~~        | Made by Claude.
          ~~        | Generated with cursor-based pagination
          ~~        | Remove Co-authored-by: Claude <noreply@anthropic.com> from the template
          ~~        | - [ ] Generated with Claude Code
          ~~        | <!-- Assisted-by: Claude -->
          """)
  void aTrailerNamesAnAssistantAndNeverAPerson(String assistant, String line) {
    assertThat(Mentions.parse("Fix\r\n\r\n" + line + "\r\n").assistant()).isEqualTo(assistant);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Fixes #12                                              | #12
          fix: #12.                                              | #12
          CLOSES acme/shop#12, resolved #13                      | acme/shop#12 #13
          Closes #1, #2 and shop#3 but not #4                    | #1 #2 shop#3
          Implements issue #12                                   | #12
          Resolves https://github.com/acme/shop/issues/12#top    | acme/shop#12
          Closing https://git.example/acme/web/shop/-/issues/12  | acme/web/shop#12
          Fixes https://github.com/acme/shop/pull/12             | ''
          See #12, prefixes #13, fix the colour #123abc          | ''
          Fix #123abc                                            | ''
          Fix (#12)                                              | ''
          <!-- such as: Fixes #123 --> Fixes #7                  | #7
          """)
  void aClosingKeywordNamesIssues(String text, String issues) {
    assertThat(String.join(" ", Mentions.parse(text).closedIssues())).isEqualTo(issues);
  }

  @Test
  @Timeout(30)
  void aHostileTextIsParsedInBoundedTime() {
    for (String piece :
        List.of("<!--", "fix #", "fixes https://a/b/", "\nassisted-by: ", "fix #1 ")) {
      assertThat(Mentions.parse(piece.repeat(256 * 1024 / piece.length())).assistant()).isEmpty();
    }
  }

  @Test
  void aNamedDeploymentHasADigit() {
    assertThat(Mentions.findDeployment("Since Deployment: 123.")).isEqualTo("123");
    assertThat(Mentions.findDeployment("deployment: rel-1.4, twice")).isEqualTo("rel-1.4");
    assertThat(Mentions.findDeployment("deployment: failed")).isEmpty();
  }
}
