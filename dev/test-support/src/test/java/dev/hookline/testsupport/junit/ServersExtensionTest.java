package dev.hookline.testsupport.junit;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ServersExtensionTest {
  private static final class Inner {}

  @Test
  void aUnitTestMayNotStartAServerNotEvenInANestedClass() {
    assertThatThrownBy(() -> ServersExtension.requireIntegrationTest(Inner.class))
        .hasMessageContainingAll("ServersExtensionTest starts a server", "end in IT");
  }
}
