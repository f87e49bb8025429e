package dev.hookline.cli.docs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Checks that every page, heading and test that the documents or the product's files refer to
 * exists.
 */
class DocumentationTest {

  private static final Path ROOT = Checkout.root();

  /**
   * The application's directory. The pipeline's pages may link to it, although it can be deleted.
   */
  private static final Path APPLICATION = ROOT.resolve("delivery-metrics").normalize();

  private static final Pattern LINK = Pattern.compile("]\\(([^)#\\s]*)(?:#([^)]*))?\\)");
  private static final Pattern MENTION =
      Pattern.compile(
          "\\b((?:docs/[\\w-]+|delivery-metrics/docs|sink-clickhouse/docs)/[\\w-]+\\.\\w+)(?:#([\\w-]+))?");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```.*?```");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
  private static final Pattern TEST_NAME =
      Pattern.compile("`(\\w+(?:Test|IT|Contract))(?:\\.(\\w+))?`");

  @Test
  void everyRelativeLinkLeadsToAFileAndItsHeading() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path document : documents()) {
      Matcher link = LINK.matcher(Files.readString(document));
      while (link.find()) {
        String file = link.group(1);
        if (!file.contains("://")
            && !exists(file.isEmpty() ? document : document.resolveSibling(file), link.group(2))) {
          broken.add(ROOT.relativize(document) + " → " + link.group());
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void everyPageThatTheProductNamesExistsWithItsHeading() throws IOException {
    List<String> broken = new ArrayList<>();
    int mentions = 0;
    for (Path file : productFiles()) {
      // Latin-1 decodes any bytes, also those of an image.
      Matcher mention = MENTION.matcher(Files.readString(file, ISO_8859_1));
      while (mention.find()) {
        mentions++;
        if (!exists(ROOT.resolve(mention.group(1)), mention.group(2))) {
          broken.add(ROOT.relativize(file) + " → " + mention.group());
        }
      }
    }
    assertThat(mentions).as("mentions of a page").isGreaterThan(50);
    assertThat(broken).isEmpty();
  }

  @Test
  void everyTestThatAPageNamesExists() throws IOException {
    Map<String, String> tests = testSources();
    List<String> missing = new ArrayList<>();
    int named = 0;
    for (Path document : documents()) {
      Matcher name = TEST_NAME.matcher(Files.readString(document));
      while (name.find()) {
        named++;
        String type = name.group(1);
        String method = name.group(2);
        if (method == null ? !tests.containsKey(type) : !hasTest(tests, type, method)) {
          missing.add(ROOT.relativize(document) + " → " + name.group());
        }
      }
    }
    assertThat(named).as("tests named in the pages").isGreaterThan(50);
    assertThat(missing).isEmpty();
  }

  /** Tells whether the file exists, and has a heading with this anchor if there is one. */
  private static boolean exists(Path file, @Nullable String anchor) throws IOException {
    if (file.normalize().startsWith(APPLICATION) && !Files.exists(APPLICATION.resolve("pom.xml"))) {
      return true;
    }
    return Files.exists(file) && (anchor == null || anchors(file).contains(anchor));
  }

  /** Returns the anchors that GitHub gives to the headings of a page. */
  private static Set<String> anchors(Path page) throws IOException {
    Set<String> anchors = new HashSet<>();
    Matcher heading = HEADING.matcher(CODE_BLOCK.matcher(Files.readString(page)).replaceAll(""));
    while (heading.find()) {
      String slug =
          heading.group(1).toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-');
      String anchor = slug;
      for (int repeat = 1; !anchors.add(anchor); repeat++) {
        anchor = slug + "-" + repeat;
      }
    }
    return anchors;
  }

  /** Lists the main sources, the shipped settings, the deployment files and the scripts. */
  private static List<Path> productFiles() throws IOException {
    List<Path> files = new ArrayList<>(Checkout.filesOfAllModules("src/main"));
    // The old migrations must not change, and name the pages of their time.
    files.removeIf(file -> file.getParent().endsWith("resources/history"));
    for (String start :
        List.of(
            "conf",
            "deploy",
            "standalone/archive",
            "dev/checkout-commands",
            "docs/reference/openapi.yaml",
            "docker-compose.yml",
            ".env.example",
            "hookline")) {
      try (Stream<Path> tree = Files.walk(ROOT.resolve(start))) {
        tree.filter(Files::isRegularFile).forEach(files::add);
      }
    }
    return files;
  }

  /** Returns whether a test class, or the contract test that it extends, has this method. */
  private static boolean hasTest(Map<String, String> tests, String type, String method) {
    String source = tests.getOrDefault(type, "");
    Matcher parent = Pattern.compile("class " + type + " extends (\\w+)").matcher(source);
    return source.contains("void " + method + "(")
        || (parent.find() && hasTest(tests, parent.group(1), method));
  }

  private static List<Path> documents() throws IOException {
    List<Path> documents = new ArrayList<>();
    try (Stream<Path> top = Files.list(ROOT);
        Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      Stream.concat(top, docs)
          .filter(path -> path.getFileName().toString().endsWith(".md"))
          .forEach(documents::add);
    }
    if (Files.exists(APPLICATION.resolve("pom.xml"))) {
      documents.add(APPLICATION.resolve("README.md"));
      try (Stream<Path> guides = Files.list(APPLICATION.resolve("docs"))) {
        guides.filter(path -> path.toString().endsWith(".md")).forEach(documents::add);
      }
    }
    documents.add(ROOT.resolve("dev/releases/README.md"));
    documents.add(ROOT.resolve("dev/stand-in-images/README.md"));
    documents.add(ROOT.resolve("chaos-tests/README.md"));
    documents.add(ROOT.resolve("sink-clickhouse/README.md"));
    try (Stream<Path> guides = Files.list(ROOT.resolve("sink-clickhouse/docs"))) {
      guides.filter(path -> path.toString().endsWith(".md")).forEach(documents::add);
    }
    documents.add(ROOT.resolve("sink-clickhouse-sql/README.md"));
    documents.add(ROOT.resolve("sink-clickhouse/example/README.md"));
    assertThat(documents).as("documents under " + ROOT).isNotEmpty();
    return documents;
  }

  private static Map<String, String> testSources() throws IOException {
    Map<String, String> sources = new TreeMap<>();
    for (Path file : Checkout.filesOfAllModules("src/test/java")) {
      String name = file.getFileName().toString().replace(".java", "");
      sources.merge(name, Files.readString(file), String::concat);
    }
    return sources;
  }
}
