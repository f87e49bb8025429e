package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PrivilegesTest {

  private static final Pattern SYSTEM_GRANT = Pattern.compile("SELECT ON system\\.[\\w*]+");

  @Test
  void theGuideGrantsEachSystemTableThatTheMigrationsGrant() throws IOException {
    String guide = Files.readString(Checkout.root().resolve("docs/install/clickhouse.md"));

    assertThat(systemGrants(guide))
        .hasSameElementsAs(systemGrants(statements(Schema.pipeline().migrations())));
  }

  /** The embedded engine's writer reads all system tables, so no other test would miss a grant. */
  @Test
  void eachSystemTableThatTheCodeReadsIsGranted() throws IOException {
    Pattern query = Pattern.compile("(?:FROM|JOIN) (system\\.\\w+)");
    Path root = Checkout.root();
    Set<String> needed = new TreeSet<>();
    for (Path file : Checkout.filesOfAllModules("src/main")) {
      if (root.relativize(file).toString().matches("(?!dev/|chaos-tests/).*\\.(java|sql)")) {
        query
            .matcher(Files.readString(file))
            .results()
            .forEach(table -> needed.add("SELECT ON " + table.group(1)));
      }
    }
    needed.remove("SELECT ON system.user_directories"); // Migrator handles a denial
    needed.remove("SELECT ON system.functions"); // ClickHouse lets every user read it

    assertThat(needed)
        .isNotEmpty()
        .isSubsetOf(systemGrants(statements(Schema.pipeline().migrations())));
  }

  @Test
  void onlyAnOptionalMigrationGrantsFileAndS3() {
    List<Migration> required =
        Schema.pipeline().migrations().stream().filter(file -> !file.isOptional()).toList();

    assertThat(statements(required)).doesNotContain("GRANT FILE", "GRANT S3");
    assertThat(statements(Schema.pipeline().migrations())).contains("GRANT FILE ON", "GRANT S3 ON");
  }

  private static String statements(List<Migration> files) {
    return String.join("\n", files.stream().flatMap(file -> file.statements().stream()).toList());
  }

  private static List<String> systemGrants(String text) {
    return SYSTEM_GRANT.matcher(text).results().map(MatchResult::group).toList();
  }
}
