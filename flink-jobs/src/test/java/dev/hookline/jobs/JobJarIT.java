package dev.hookline.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;

class JobJarIT {
  private static final int JAVA_17 = 61;

  @Test
  void everyClassLoadsOnTheJavaOfFlinksImage() throws IOException {
    Map<String, Integer> tooNew = new HashMap<>();
    try (var jar =
        new JarFile(Checkout.root().resolve("target/dist/job/flink-jobs.jar").toFile())) {
      assertThat(jar.getEntry("dev/hookline/jobs/WebhookAnalyticsMain.class")).isNotNull();
      for (JarEntry entry : jar.stream().toList()) {
        if (entry.getName().endsWith(".class") && !entry.getName().startsWith("META-INF/")) {
          try (InputStream in = jar.getInputStream(entry)) {
            int majorVersion = ByteBuffer.wrap(in.readNBytes(8)).getChar(6);
            if (majorVersion > JAVA_17) {
              tooNew.put(entry.getName(), majorVersion);
            }
          }
        }
      }
    }
    assertThat(tooNew).isEmpty();
  }
}
