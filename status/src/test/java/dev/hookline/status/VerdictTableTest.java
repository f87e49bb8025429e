package dev.hookline.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Compares the table of docs/reference/status.md with the verdicts in the code. Titles are plain
 * strings that no class lists, so the test finds them in the sources.
 */
class VerdictTableTest {

  private static final Path PAGE = Checkout.root().resolve("docs/reference/status.md");
  private static final Path SOURCES = Checkout.root().resolve("status/src/main/java");

  private static final Pattern ROW = Pattern.compile("(?m)^\\| ([^|]+) \\| ([^|]+) \\|.*\\|$");
  private static final Pattern LITERAL = Pattern.compile("\"([^\"]+)\"");

  /** A call that creates a verdict. The groups are the level, in either form, and the title. */
  private static final Pattern CALL =
      Pattern.compile(
          "(?:(?:Completeness\\.|(?<![.\\w]|Completeness ))(bad|warning)\\((?!\\))"
              + "|new Completeness\\(\\s*(?:Completeness\\.)?(?:Level\\.)?(\\w+),)"
              + "\\s*(\"[^\"]+\"|\\w+)");

  /** A call of {@code Completeness.naming}, which creates a warning. The group is the title. */
  private static final Pattern NAMING = Pattern.compile("(?<!> )\\bnaming\\([^\";]+\"([^\"]+)\"");

  /** The methods that pass on the title of their callers, which the patterns above find. */
  private static final Set<String> FACTORIES = Set.of("bad", "warning", "naming");

  private record Verdict(String title, String level) {}

  @Test
  void theTableListsEveryVerdictWithItsLevel() throws IOException {
    List<Verdict> inCode = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        inCode.addAll(verdictsIn(Files.readString(file)));
      }
    }

    assertThat(documented())
        .as("the verdicts in %s", PAGE)
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(Set.copyOf(inCode));
  }

  private static List<Verdict> documented() throws IOException {
    String section = Files.readString(PAGE).split("\n## Verdicts\n", 2)[1].split("\n## ", 2)[0];
    return ROW.matcher(section)
        .results()
        .skip(2) // the header and the line below it
        .flatMap(
            row ->
                Stream.of(row.group(2).split(" or ", -1))
                    .map(level -> new Verdict(row.group(1), level)))
        .toList();
  }

  private static List<Verdict> verdictsIn(String source) {
    List<Verdict> verdicts = new ArrayList<>();
    for (MatchResult call : CALL.matcher(source).results().toList()) {
      String level =
          Objects.requireNonNullElse(call.group(1), call.group(2)).toLowerCase(Locale.ROOT);
      titles(call.group(3), source.substring(0, call.start()))
          .forEach(title -> verdicts.add(new Verdict(title, level)));
    }
    NAMING
        .matcher(source)
        .results()
        .forEach(call -> verdicts.add(new Verdict(call.group(1), "warning")));
    return verdicts;
  }

  /** Returns the titles that an argument can have, and fails if the source does not show them. */
  private static List<String> titles(String argument, String sourceBefore) {
    if (argument.startsWith("\"")) {
      return literals(argument);
    }
    // The last declaration of the name: as a variable with its value, or as a method's parameter.
    String declaration = "String %1$s =([^;]+);|(\\w+)\\([^()]*String %1$s[,)]".formatted(argument);
    List<MatchResult> found = Pattern.compile(declaration).matcher(sourceBefore).results().toList();
    assertThat(found).as("the declaration of the title '%s'", argument).isNotEmpty();
    MatchResult last = found.getLast();
    if (last.group(1) == null) {
      assertThat(last.group(2)).as("a method that takes a title").isIn(FACTORIES);
      return List.of();
    }
    List<String> titles = literals(last.group(1));
    assertThat(titles).as("the titles in '%s'", last.group()).isNotEmpty();
    return titles;
  }

  private static List<String> literals(String code) {
    return LITERAL.matcher(code).results().map(literal -> literal.group(1)).toList();
  }
}
