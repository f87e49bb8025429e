package dev.hookline.metrics.cli;

import static dev.hookline.reports.trace.Wording.firstFew;

import dev.hookline.facts.deployment.TagFamily;
import dev.hookline.facts.deployment.VersionTag;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Builds the note that tells the user which tags of an imported clone count as deployments, and how
 * to make other tags count.
 */
final class ReleaseTagsNote {

  private ReleaseTagsNote() {}

  /**
   * Returns the note, in several lines.
   *
   * @param tagTimes the time of each tag of the clone, by name
   */
  static String of(String org, String repository, Map<String, Instant> tagTimes) {
    if (tagTimes.isEmpty()) {
      return "The clone has no tags, and so shows no deployments. Run 'git fetch --tags', or tag"
          + " each release (git tag -a v1.0.0 COMMIT), and run this again. Or report deployments to"
          + " the API (docs/connect/api.md).";
    }
    List<TagFamily> families = TagFamily.allOf(repository, tagTimes);
    if (families.isEmpty()) {
      List<String> tags =
          tagTimes.entrySet().stream()
              .sorted(Map.Entry.<String, Instant>comparingByValue().reversed())
              .map(Map.Entry::getKey)
              .toList();
      return "No tag is a release version, so none counts as a deployment by default.\n"
          + ("The newest tags are " + firstFew(tags) + ".\n")
          + "To count such tags, "
          + howToApply(org, TagFamily.rule(repository, List.of(patternLike(tags.get(0)))));
    }
    TagFamily main = families.get(0);
    String note =
        "By default these release tags count as deployments: %s. The newest is %s."
            .formatted(nameOf(main), main.tags().get(0));
    if (families.size() == 1) {
      return note;
    }
    List<String> others = families.stream().skip(1).map(ReleaseTagsNote::nameOf).toList();
    // Any catalog rule turns the default off, so the tags that count now need a rule too.
    return note
        + ("\nOther tags count only by a rule in the catalog: " + firstFew(others) + ".\n")
        + ("To count " + others.get(0) + " too, ")
        + howToApply(org, main.rule(repository), families.get(1).rule(repository));
  }

  private static String nameOf(TagFamily family) {
    return family.name().equals("*") ? "versions without a prefix" : family.name();
  }

  /**
   * Returns a glob pattern for similar tags, such as {@code live-*} for live-7, or {@code v*-rc*}
   * for v1.0-rc.1.
   */
  private static String patternLike(String tag) {
    return VersionTag.parse(tag)
        .map(version -> version.prefix() + "*" + untilFirstNumber(version.suffix()))
        .orElse(untilFirstNumber(tag));
  }

  private static String untilFirstNumber(String text) {
    return text.replaceFirst("[._-]?\\d.*", "*");
  }

  private static String howToApply(String org, String... rules) {
    return """
        add this to your catalog.yaml, and run 'hookline catalog apply catalog.yaml':
          organisation: %s
          deployments:
            - %s"""
        .formatted(org, String.join("\n    - ", rules));
  }
}
