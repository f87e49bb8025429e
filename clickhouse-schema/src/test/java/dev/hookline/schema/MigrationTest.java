package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.docs.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationTest {

  @Test
  void releasedMigrationsAreUnchanged() throws IOException {
    Path root = Releases.ofCheckout().root();
    Set<Path> directories = new HashSet<>();
    for (Path file : Checkout.filesOfAllModules("src/main/resources/migrations")) {
      directories.add(root.relativize(file.getParent()));
    }
    assertThat(directories).isNotEmpty();
    for (Path directory : directories) {
      assertThat(Releases.ofCheckout().validateMigrations(directory.toString())).isEmpty();
    }
  }

  @Test
  void aSemicolonAtTheEndOfALineEndsAStatement() {
    String sql = "-- first; second\nSELECT ';' -- no; end\n, 1; \n\n-- nothing;\nSELECT 2";
    assertThat(Migration.of("V001__a.sql", sql).statements())
        .containsExactly("-- first; second\nSELECT ';' -- no; end\n, 1", "SELECT 2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"V1__a.sql", "V001_a.sql", "V001__.sql", "V001__A.sql", "V001__a.txt"})
  void anInvalidFileNameIsRejected(String name) {
    assertThatThrownBy(() -> Migration.of(name, "SELECT 1")).hasMessageContaining(name);
  }

  @Test
  void lineEndsOfACheckoutDoNotChangeTheChecksum() {
    assertThat(Migration.of("V001__a.sql", "SELECT 1;\r\nSELECT 2\r\n").checksum())
        .isEqualTo(Migration.of("V001__a.sql", "SELECT 1;\nSELECT 2\n").checksum())
        .isNotEqualTo(Migration.of("V001__a.sql", "SELECT 1;\nSELECT 3\n").checksum());
  }

  @Test
  void passwordsAreNotPrinted() {
    MigrationSettings settings =
        MigrationSettings.of(
            java.net.URI.create("http://127.0.0.1:1"), "w", "secret-one", "secret-two");
    assertThat(settings.toString()).doesNotContain("secret");
  }
}
