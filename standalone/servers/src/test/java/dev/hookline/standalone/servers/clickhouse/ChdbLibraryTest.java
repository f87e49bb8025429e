package dev.hookline.standalone.servers.clickhouse;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChdbLibraryTest {
  @Test
  void rejectsAnIncompleteCopy(@TempDir Path cache) throws IOException {
    Path library = Files.writeString(cache.resolve("libchdb.so"), "half");
    assertThatThrownBy(() -> ChdbLibrary.requireComplete(library))
        .hasMessageContaining("remove " + cache);
  }
}
