package dev.hookline.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.StackCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CredentialFilesTest {
  @Test
  void replacesDamagedFilesAndThenKeepsThem(@TempDir Path directory) throws IOException {
    CredentialFiles files = new CredentialFiles(directory);
    StackCredentials credentials = files.forHttp();
    Files.createFile(credentials.adminToken());
    Files.writeString(credentials.flinkKeyStore(), "half a key");

    files.prepare();
    String authorization = credentials.adminAuthorization();
    byte[] key = Files.readAllBytes(credentials.flinkKeyStore());
    files.prepare();

    assertThat(credentials.flinkTls()).isNotNull();
    assertThat(credentials.adminAuthorization()).isEqualTo(authorization);
    assertThat(credentials.flinkKeyStore()).hasBinaryContent(key);
  }
}
