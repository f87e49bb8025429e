package dev.hookline.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Releases;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ReleasedSchemaTest {

  @Test
  void releasedMigrationsAreUnchanged() throws IOException {
    assertThat(Releases.ofCheckout().validateMigrations("outbox/src/main/resources/outbox"))
        .isEmpty();
  }
}
