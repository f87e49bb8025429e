package dev.hookline.cli.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * The gateway's file that docs/guides/webhooks.md shows equals the demo's, except for the
 * organisations and {@code demo}.
 */
class WebhooksDocTest {

  private static final Path ROOT = Path.of(System.getProperty("hookline.root"));

  private static Map<String, Object> yaml(String text) {
    return new Yaml(new SafeConstructor(new LoaderOptions())).load(text);
  }

  @Test
  void theExampleMatchesTheDemoAndReadsSecretsFromFiles() throws Exception {
    Matcher block =
        Pattern.compile("(?s)```yaml\n(.*?)```")
            .matcher(Files.readString(ROOT.resolve("docs/guides/webhooks.md")));
    assertThat(block.find()).isTrue();
    Map<String, Object> example = yaml(block.group(1));
    Map<String, Object> demo = yaml(Files.readString(ROOT.resolve("conf/demo.yaml")));
    demo.remove("demo");
    demo.put("organisations", example.get("organisations"));
    assertThat(example).isEqualTo(demo);
    // another name cannot come as a file
    assertThat(block.group(1)).doesNotContainPattern("\\$\\{(?!HOOKLINE_)");
  }
}
