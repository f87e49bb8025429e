package dev.hookline.metrics.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.deployment.TagPatterns;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleaseTagsNoteTest {
  private static final Instant NOW = Instant.parse("2026-03-01T00:00:00Z");

  @Test
  void thePrintedCatalogCountsAnotherFamilyAndKeepsTheMainFamily() throws IOException {
    Map<String, Instant> tagTimes = Map.of("a-1.2", NOW, "a-util-0.7", NOW, "0.1", Instant.EPOCH);
    String note = ReleaseTagsNote.of("local", "acme/a", tagTimes);

    assertThat(note)
        .contains("these release tags count as deployments: a-*. The newest is a-1.2.")
        .contains(
            "Other tags count only by a rule in the catalog: a-util-*, versions without a prefix.");
    assertThat(printedPatterns(note))
        .anyMatch(patterns -> patterns.matches("a-1.2"))
        .anyMatch(patterns -> patterns.matches("a-util-0.7"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"live-7", "v1.0.0-rc.1", "5.0b1", "stable", "b4567", "s3-1.0-beta2"})
  void ifNoTagCountsThePrintedCatalogCountsTheNewest(String tag) throws IOException {
    String note = ReleaseTagsNote.of("local", "acme/a", Map.of(tag, NOW, "old", Instant.EPOCH));

    assertThat(note).contains("The newest tags are " + tag + ", old.");
    TagPatterns patterns = printedPatterns(note).get(0);
    assertThat(patterns.matches(tag)).isTrue();
    assertThat(patterns.isPreRelease(tag)).isFalse();
    assertThat(patterns.matches("old")).isFalse();
  }

  private static List<TagPatterns> printedPatterns(String note) throws IOException {
    String yaml = note.substring(note.indexOf("  organisation:"));
    Catalog catalog =
        Catalog.of(new YAMLMapper().readValue(yaml, new TypeReference<Map<String, Object>>() {}));
    return catalog.rulesFor("acme/a").stream()
        .map(rule -> new TagPatterns(rule.pattern(), List.of()))
        .toList();
  }
}
