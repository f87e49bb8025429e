package dev.hookline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HashKeyStoreTest {
  private static final String KEY = "k".repeat(32);

  @TempDir Path directory;

  /** The expected values come from {@code openssl dgst -sha256 -hmac}. */
  @Test
  void hashesAndIdsAreTheSameInEveryRelease() {
    HashKey key = new HashKey(new Secret(KEY));

    assertThat(key.hash(" ZOE\u0308@Example.org\n"))
        .isEqualTo("ddc0a8ac81056148b340b2c112cf87f98db59956f303d5b1849d486b938ceffd");
    assertThat(key.id()).isEqualTo("b732c179");
  }

  @Test
  void aLostKeyIsNeverGeneratedAgain() throws IOException {
    HashKeyStore store = store(Map.of());
    store.generateOnce();
    String hash = store.read().hash("a");
    store.generateOnce();
    Path copy = Files.move(directory.resolve("hash-key"), directory.resolve("copy"));

    store.generateOnce();

    assertThatThrownBy(store::read).hasMessageContaining("is missing");
    Files.move(copy, directory.resolve("hash-key"));
    assertThat(store.read().hash("a")).isEqualTo(hash);
  }

  @Test
  void onlyTheFirstKeyIsUsed() {
    store(Map.of("HOOKLINE_HASH_KEY", KEY)).generateOnce();
    HashKeyStore changed = store(Map.of("HOOKLINE_HASH_KEY", KEY + "2"));

    changed.recordFirstKey();

    assertThatThrownBy(changed::read).hasMessageContaining("instead of b732c179");
    assertThat(directory.resolve("hash-key")).doesNotExist();
  }

  @Test
  void aKeyThatIsShortOrHasNoRecordedIdIsRefused() {
    assertThatThrownBy(store(Map.of("HOOKLINE_HASH_KEY", "short"))::read)
        .hasMessageContaining("32 characters");
    assertThatThrownBy(store(Map.of("HOOKLINE_HASH_KEY", KEY))::read)
        .hasMessageContaining("set HOOKLINE_HASH_KEY_ID to b732c179");
  }

  private HashKeyStore store(Map<String, String> environment) {
    return new HashKeyStore(Optional.of(directory), environment);
  }
}
