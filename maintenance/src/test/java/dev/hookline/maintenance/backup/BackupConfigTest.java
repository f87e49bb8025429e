package dev.hookline.maintenance.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.ConfigurationPage;
import dev.hookline.config.Settings;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupConfigTest {

  @ParameterizedTest
  @ValueSource(strings = {"relative", "s3://bucket", "/a*", "/a'b", "https://key:secret@host/b"})
  void rejectsALocationWithoutQuotingIt(String to) {
    assertThatThrownBy(() -> Settings.of(BackupConfig.class, Map.of("to", to)))
        .hasMessageContaining("must be an absolute folder")
        .hasMessageNotContaining(to);
  }

  @Test
  void aFolderMayBeInTheHomeOfADomainUser() {
    String to = "/home/jane@example.com/backups";
    assertThat(Settings.of(BackupConfig.class, Map.of("to", to)).to()).contains(to);
  }

  @Test
  void aScheduleNeedsALocation() {
    assertThatThrownBy(() -> Settings.of(BackupConfig.class, Map.of("interval", "1d")))
        .hasMessageContaining("to: is required");
  }

  @Test
  void theGuideListsEverySetting() throws IOException {
    ConfigurationPage.assertDocuments("docs/operate/backup.md", "Settings", BackupConfig.class);
  }
}
