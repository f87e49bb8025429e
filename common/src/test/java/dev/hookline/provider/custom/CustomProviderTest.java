package dev.hookline.provider.custom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Settings;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CustomProviderTest {

  @TempDir private Path directory;

  /** Otherwise the job would drop the second of two replayed events that get the same id. */
  @Test
  void aReplayedEventWithAnIncompleteIdCanStillConflict() throws IOException {
    byte[] body = "{\"order\":1,\"step\":2}".getBytes(UTF_8);
    WebhookRecord conflict =
        new WebhookRecord(
            new EventIdentity("acme", "custom-shop", "1"),
            "",
            "",
            "event",
            ContentType.JSON,
            Instant.parse("2026-03-02T12:00:00Z"),
            ContentHash.of(body),
            body);

    WebhookRecord complete = withId("[order, step]").reidentify(conflict).orElseThrow();
    WebhookRecord mistyped = withId("[order, step, lnie]").reidentify(conflict).orElseThrow();

    assertThat(complete.retriesDiffer()).isTrue();
    assertThat(mistyped.retriesDiffer()).isFalse();
  }

  private CustomProvider withId(String id) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("shop.yaml"),
            "{signature: token, retriesDiffer: true, id: " + id + "}");
    return new CustomProvider(
        "custom-shop", Settings.load(file, SourceDescription.class, Map.of()));
  }
}
