package dev.hookline.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventIdentityTest {

  @Property(seed = "1")
  void roundTripsThroughTextForAnyEventId(
      @ForAll @CharRange(from = '!', to = '~') @StringLength(min = 1, max = 255) String eventId) {
    EventIdentity identity = new EventIdentity("acme", "jira", eventId);

    assertThat(EventIdentity.parse(identity.toString())).isEqualTo(identity);
  }

  @Test
  void twoOrganisationsNeverShareAnIdentity() {
    assertThat(new EventIdentity("a", "github", "b:c").toString()).isEqualTo("a:github:b:c");
    assertThat(EventIdentity.isOrg("a:github")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Acme", "a b", "-a", "a:b", "ä"})
  void rejectsAnInvalidOrganisationName(String org) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new EventIdentity(org, "github", "e"))
        .withMessageContaining("1 to 64");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "GitHub", "a:b", "a_b", "-a", "a23456789012345678901234567890123"})
  void rejectsAnInvalidSourceName(String source) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new EventIdentity("acme", source, "e"))
        .withMessageContaining("1 to 32");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a b", "a\n", "ü"})
  void rejectsAnInvalidEventId(String eventId) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new EventIdentity("acme", "github", eventId))
        .withMessageContaining("1 to 255");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "acme", "acme:github", "acme:SVN:1"})
  void parseRejectsAnInvalidIdentity(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> EventIdentity.parse(text));
  }
}
