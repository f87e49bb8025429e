package dev.hookline.testsupport.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Checks the names of test classes. The test tiers select classes by suffix, so a class with any
 * other name would never run.
 */
class TestNamesTest {
  private static final Pattern TEST_METHOD =
      Pattern.compile("(?m)^ *@(\\w*Test|TestFactory|TestTemplate|Property|Example)\\b");
  private static final Pattern INHERITED =
      Pattern.compile("(?m)^(public )?(abstract class|interface) ");

  @Test
  void onlyToolsThatAreStartedByHandEndNeitherInTestNorInIt() throws IOException {
    List<String> inNoTier = new ArrayList<>();
    for (Path file : Checkout.filesOfAllModules("src/test/java")) {
      String name = file.getFileName().toString().replace(".java", "");
      String source = Files.readString(file);
      if (!name.matches(".*(Test|IT|Experiment)")
          && TEST_METHOD.matcher(source).find()
          && !INHERITED.matcher(source).find()) {
        inNoTier.add(name);
      }
    }
    assertThat(inNoTier).containsExactly("ReleaseRecorder");
  }
}
