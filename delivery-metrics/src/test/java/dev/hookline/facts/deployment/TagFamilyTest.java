package dev.hookline.facts.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.catalog.Patterns;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How tags are read: their versions, pre-releases and families. */
class TagFamilyTest {

  @ParameterizedTest
  @CsvSource({
    "v1.0.0-rc.1, v*, true",
    "v1.0.0rc1, *, true",
    "1.0.dev3, *, true",
    "v1.0.0-Beta, v*, true",
    "v2rc1, v*, true",
    "5.0b1, *, true",
    "v1.1.0-M1, v*, true",
    "1.0.0.CR1, *, true",
    "v1.1.0-M1, v*-M*, false",
    "1.0.0.Final, *, false",
    "1.0.2m, *, false",
    "REL_16_BETA1, REL_*, true",
    "v1.0.0-beta.1, v*-rc*, true",
    "next-1.2.0-next.1, next-*, true",
    "v1.0.0-rc.1, v*-rc*, false",
    "v1.0.0rc1, *RC*, false",
    "next-1.2.0, *, false",
    "web3-dev@1.2.0, *, false",
    "rc-8_17_0-1, *, false",
    "v1.2.0-device, v*, false",
    "1.1.1a, *, false",
    "nightly, *, false"
  })
  void aPreReleaseCountsOnlyIfThePatternHasItsWord(String tag, String pattern, boolean isLeftOut) {
    TagPatterns patterns = new TagPatterns(Patterns.of(List.of(pattern), List.of()), List.of());
    assertThat(patterns.isPreRelease(tag)).isEqualTo(isLeftOut);
  }

  /** The tags are a day apart, oldest first. Two dots stand for five years. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      tokio | v0.1 v0.2 v0.3 .. tokio-util-0.7.1 tokio-1.53.1 | tokio-1.53.1         | !tokio-*-* tokio-*
      fork  | v0.1 v0.2 v0.3 .. t-1.0 t-1.1 t-util-0.7.1      | t-1.1 t-1.0          | !t-*-* t-*
      fork  | curl-8_5_0 rc-8_17_0-1 rc-8_17_0-2              | curl-8_5_0           | curl-*
      vite  | v5.0.0-beta.1 v5.0.0 cv@5.0.0 cv@5.0.1          | v5.0.0               | v*
      web   | v0.1 .. next-1.0.0 next-1.1.0 next-1.2.0        | next-1.2.0 next-1.1.0 next-1.0.0 | next-*
      kit   | @sv/kit@2.0 @sv/adapter@1.0 @sv/adapter-node@1.0 | @sv/kit@2.0         | @sv/kit@*
      Kit   | @acme/kit@2.0 @acme/ui@1.0 @acme/ui@1.1         | @acme/kit@2.0        | @acme/kit@*
      fork  | p-old@0.1 p@1.0 s@1.1 s@1.2 s@1.3               | s@1.3 s@1.2 s@1.1    | s@*
      fork  | t-1.0 t-util-0.1 t-util-0.2 docs-1.0            | t-1.0                | !t-*-* t-*
      lib   | 1.2 v1.3 v1.3.1-broken v1.4+b7 docs-1.0         | v1.4+b7 v1.3 1.2     | !docs-* v* *
      lib   | v1 v2 .. backup-2026-03-01                      | v2 v1                | v*
      go    | go1.21rc1 go1.21.0                              | go1.21.0             | go*
      netty | netty-4.1.1.Final netty-4.1.2.Final             | netty-4.1.2.Final netty-4.1.1.Final | netty-*
      lib   | 7 build-12 nightly deploy-3f9c2ab v1.2.3-rc.1   |                      |
      """)
  void theMainFamily(String repository, String tags, String releases, String patterns) {
    Map<String, Instant> times = new HashMap<>();
    Instant at = Instant.EPOCH;
    for (String tag : tags.split(" ", -1)) {
      at = at.plus(Duration.ofDays(tag.equals("..") ? 5 * 365 : 1));
      times.put(tag, at);
    }

    TagFamily main = TagFamily.allOf("acme/" + repository, times).stream().findFirst().orElse(null);

    assertThat(main == null ? null : String.join(" ", main.tags())).isEqualTo(releases);
    assertThat(main == null ? null : String.join(" ", main.patterns())).isEqualTo(patterns);
  }
}
