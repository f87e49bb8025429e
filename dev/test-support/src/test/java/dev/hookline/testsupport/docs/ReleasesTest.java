package dev.hookline.testsupport.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.AbstractStringAssert;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReleasesTest {
  private static final String SHA_256_OF_ABC =
      "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

  @TempDir private Path root;

  @BeforeEach
  void release() throws IOException {
    write(
        "dev/releases/1.0.0/migrations.sha256",
        "%1$s  sql/V001__a.sql\n%1$s  sql/V002__b.sql\n%1$s  other/sql/V003__c.sql\n"
            .formatted(SHA_256_OF_ABC));
    write("sql/V001__a.sql", "abc");
    write("sql/V002__b.sql", "abc");
  }

  @Test
  void releasesAreOrderedByTheirNumbers() throws IOException {
    write("dev/releases/0.10.0/migrations.sha256", "");
    write("dev/releases/0.9.0/migrations.sha256", "");
    assertThat(new Releases(root).directories())
        .map(release -> release.getFileName().toString())
        .containsExactly("0.9.0", "0.10.0", "1.0.0");
  }

  @Test
  void aMigrationMayFollowTheReleasedOnes() throws IOException {
    write("sql/V003__c.sql", "new");
    assertThat(new Releases(root).validateMigrations("sql")).isEmpty();
  }

  @Test
  void aChangedMigrationIsReportedWithTheFix() throws IOException {
    write("sql/V001__a.sql", "abc ");
    assertThatError()
        .startsWith("V001__a.sql was released in 1.0.0, and is now changed")
        .contains("sql/V001__a.sql from the tag v1.0.0", "higher number than V002__b.sql");
  }

  @Test
  void aRemovedMigrationIsReported() throws IOException {
    Files.delete(root.resolve("sql/V002__b.sql"));
    assertThatError().startsWith("V002__b.sql was released in 1.0.0, and is now missing");
  }

  @Test
  void anInsertedMigrationIsReported() throws IOException {
    write("sql/V002__z.sql", "new");
    assertThatError().startsWith("V002__z.sql is not in 1.0.0");
  }

  private AbstractStringAssert<?> assertThatError() throws IOException {
    return assertThat(String.join("\n", new Releases(root).validateMigrations("sql")))
        .hasLineCount(1);
  }

  private void write(String path, String text) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    Files.writeString(root.resolve(path), text);
  }
}
