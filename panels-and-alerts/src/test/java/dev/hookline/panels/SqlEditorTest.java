package dev.hookline.panels;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Sql;
import java.net.URI;
import org.junit.jupiter.api.Test;

class SqlEditorTest {

  @Test
  void theAddressNamesTheUserAndTheDatabase() {
    assertThat(SqlEditor.address(URI.create("https://example.org/ch/"), "hookline"))
        .isEqualTo(
            "https://example.org/ch/play?user=hookline_analyst&url=https%3A%2F%2Fexample.org%2Fch%2F%3Fdatabase%3Dhookline");
  }

  @Test
  void aQueryHasOnlyTheFiltersThatAreSet() {
    String text =
        """
        SELECT 1 WHERE true
            AND ({repo_id:UInt64} = 0 OR has([(1)], {repo_id:UInt64}))
            AND ({team:String} = '' OR team = {team:String})""";
    assertThat(SqlEditor.query("Title", Sql.of(text).bind("repo_id", 0).bind("team", "0")))
        .isEqualTo("-- Title\nSELECT 1 WHERE true\n    AND (team = '0')");
  }

  /** Anyone can write a link to the web page, and thereby choose the organisation's name. */
  @Test
  void aValueFromTheUrlNeverBecomesSql() {
    String org = "\\' $1 {org:String}\nDROP";
    assertThat(SqlEditor.query(org, Sql.of("SELECT {org:String}").bind("org", org)))
        .isEqualTo("-- \\' $1 {org:String} DROP\nSELECT '\\\\\\' $1 {org:String}\\nDROP'");
  }
}
