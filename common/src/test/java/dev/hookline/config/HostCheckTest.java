package dev.hookline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HostCheckTest {
  private static final HostCheck CHECK = new HostCheck(List.of("hookline.example.org"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "localhost",
        "10.42.0.7:8081",
        "[fd00::7]:8081",
        "gateway:8081",
        "hookline-admin:8081",
        "Hookline.example.org:443"
      })
  void addressesServicesAndAllowedNamesPass(String host) {
    assertThat(CHECK.error(Map.of("Host", host)::get)).isEmpty();
    assertThat(CHECK.error(Map.of("Host", host, "Origin", "https://" + host)::get)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "evil.test:8081",
        "evil.",
        "127.0.0.1.evil.test",
        "localhost.evil.test",
        "hookline.example.org.evil.test",
        "a.hookline.example.org"
      })
  void aReboundNameIsRefusedAlthoughItsOriginMatches(String host) {
    Map<String, String> headers =
        Map.of("Host", host, "Origin", "http://" + host, "Sec-Fetch-Site", "same-origin");
    assertThat(CHECK.error(headers::get).orElseThrow()).contains("allowedHosts");
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "http://localhost:9", "https://evil.test"})
  void anotherOriginIsRefused(String origin) {
    assertThat(CHECK.error(Map.of("Host", "localhost:8081", "Origin", origin)::get)).isPresent();
  }

  @Test
  void aUrlIsNoHostName() {
    assertThatThrownBy(() -> HostCheck.validate(List.of("a.test", "https://b.test")))
        .hasMessageStartingWith("allowedHosts[1]: must be a host name");
  }
}
