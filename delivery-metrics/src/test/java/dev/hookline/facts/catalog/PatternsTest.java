package dev.hookline.facts.catalog;

import static dev.hookline.facts.TestCatalogs.parse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.catalog.Patterns.Decision;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatternsTest {

  @ParameterizedTest
  @CsvSource({
    "v*, V1.2, true",
    "v*, xv1, false",
    "a*a, a, false",
    "*-*-eu, a-b-eu, true",
    "[System] Incident, [system] incident, true",
    "* prod *, aws-prod, true",
    "* prod *, web (Prod), true",
    "* prod *, deployProd, true",
    "* prod *, prod2, true",
    "* prod *, AWSProd, true",
    "* github *, GitHub is down, true",
    "* GitHub *, github is down, true",
    "* prod *, product-docs, false",
    "* sev1 *, [SEV1] Checkout is down, true",
    "* sev1 *, sev12, false",
    "* third-party *, A third party is down, true"
  })
  void aPatternMatchesTheWholeNameOrAWord(String pattern, String name, boolean matches) {
    assertThat(Glob.of(pattern).matches(name)).isEqualTo(matches);
  }

  @ParameterizedTest
  @CsvSource({
    "blue, true, CATALOG",
    "prod-canary, false, CATALOG",
    "prod-eu, true, DEFAULT",
    "pre-prod, false, DEFAULT",
    "dev-portal-prod, true, DEFAULT",
    "green, false, NOBODY"
  })
  void theFirstMatchDecides(String name, boolean matches, DecidedBy decidedBy) {
    Patterns production = parse("production: [blue, '!*canary']").production();

    assertThat(production.decide(List.of(name))).isEqualTo(new Decision(matches, decidedBy));
  }

  @ParameterizedTest
  @CsvSource({
    "Hotfix: restore the cart, true",
    "[HOTFIX] Restore the cart, true",
    "hotfix(cart): restore the total, true",
    "Hotfix for the cart, true",
    "Document the hotfix process, false",
    "Hotfixes need a review, false",
    "Revert \"[hotfix] Restore the cart\", false"
  })
  void aTitleThatStartsWithTheWordHotfixMarksAHotfix(String title, boolean isHotfix) {
    assertThat(Catalog.DEFAULT.hotfixes().matches(title)).isEqualTo(isHotfix);
  }

  @Test
  void theLastEntryCanTurnOffTheDefaults() {
    Patterns production = parse("production: [blue, '!*']").production();

    assertThat(List.of("blue", "production")).filteredOn(production::matches).containsOnly("blue");
  }

  @Test
  void anEarlierExclusionOfAnyNameWins() {
    Patterns labels = parse("incidents: {labels: ['!drill']}").incidents().labels();

    assertThat(labels.matchesAny(List.of("incident", "drill"))).isFalse();
    assertThat(labels.matchesAny(List.of("ui", "incident"))).isTrue();
  }
}
