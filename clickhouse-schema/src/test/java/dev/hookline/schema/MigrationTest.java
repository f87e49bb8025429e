package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.testsupport.docs.Releases;
import java.io.IOException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationTest {

  @Test
  void releasedMigrationsAreUnchanged() throws IOException {
    String directory = "clickhouse-schema/src/main/resources/migrations";
    assertThat(Releases.ofCheckout().validateMigrations(directory)).isEmpty();
  }

  @Test
  void versionsAscendWithoutGaps() {
    assertThat(Migration.all())
        .extracting(Migration::version)
        .isEqualTo(IntStream.rangeClosed(1, Migration.all().size()).boxed().toList());
  }

  @Test
  void noMigrationCreatesAView() {
    assertThat(Migration.all())
        .allSatisfy(file -> assertThat(file.sql()).doesNotContainPattern("CREATE [A-Z ]*VIEW "));
  }

  @Test
  void everyStatementCanRunTwice() {
    for (Migration migration : Migration.all()) {
      assertThat(migration.statements())
          .as(migration.fileName())
          .isNotEmpty()
          .allMatch(
              statement ->
                  statement.matches(
                      "(?s).*( IF NOT EXISTS\\s|GRANT |REVOKE | MODIFY (SETTINGS?|COLUMN) | COMMENT COLUMN | MATERIALIZE INDEX | WHERE payload IS NULL |INSERT INTO \\S+accounts ).*"));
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
