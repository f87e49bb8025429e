package dev.hookline.provider;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Secret;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

class HubSignaturePropertyTest {

  /**
   * Generates valid secrets. {@code NotBlank} is not enough, because it knows only ASCII
   * whitespace.
   */
  @Provide
  static Arbitrary<String> secrets() {
    return Arbitraries.strings().ofMinLength(1).filter(text -> !text.isBlank());
  }

  private static boolean matches(byte[] signed, byte[] body, Secret signer, Secret verifier) {
    String header = HubSignature.sign(signed, signer);
    return new HubSignature("X-Signature")
        .matches(name -> Optional.of(header), body, List.of(verifier));
  }

  @Property(seed = "1")
  void aSignedBodyMatches(@ForAll byte[] body, @ForAll("secrets") String secret) {
    assertThat(matches(body, body, new Secret(secret), new Secret(secret))).isTrue();
  }

  @Property(seed = "1")
  void aBodyWithOneChangedBitDoesNotMatch(
      @ForAll @Size(min = 1, max = 200) byte[] body,
      @ForAll @IntRange(max = 1_000_000) int at,
      @ForAll @IntRange(max = 7) int bit) {
    Secret secret = new Secret("s");
    byte[] changed = body.clone();
    changed[at % body.length] ^= (byte) (1 << bit);
    assertThat(matches(body, changed, secret, secret)).isFalse();
  }

  @Property(seed = "1")
  void anotherSecretDoesNotMatch(
      @ForAll byte[] body,
      @ForAll("secrets") String secret,
      @ForAll("secrets") String otherSecret) {
    byte[] key = new Secret(secret).bytes();
    byte[] otherKey = new Secret(otherSecret).bytes();
    // HMAC pads short keys with zeroes, so keys that differ only there are the same key.
    Assume.that(
        !java.util.Arrays.equals(
            java.util.Arrays.copyOf(key, 1_000), java.util.Arrays.copyOf(otherKey, 1_000)));
    assertThat(matches(body, body, new Secret(secret), new Secret(otherSecret))).isFalse();
  }
}
