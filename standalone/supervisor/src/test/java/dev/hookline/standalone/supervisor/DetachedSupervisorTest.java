package dev.hookline.standalone.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DetachedSupervisorTest {
  @Test
  void itStartsProcessesWithoutTheHelperThatAnUpdateOfJavaReplaces() {
    assertThat(DetachedSupervisor.javaCommand("Main"))
        .containsSubsequence("-Djdk.lang.Process.launchMechanism=FORK", "Main");
  }
}
