package dev.hookline.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Secret;
import io.javalin.http.HttpResponseException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PasswordCheckTest {
  private static final String RIGHT = "Bearer the-right-password";

  private final AtomicLong nanos = new AtomicLong();
  private final List<String> log = new ArrayList<>();
  private final PasswordCheck check =
      new PasswordCheck(new Secret("the-right-password"), nanos::get, log::add);

  @Test
  void tenFailuresAreLoggedAndLockTheirAddressOutForAMinute() throws UnknownHostException {
    for (int i = 0; i < 10; i++) {
      assertThat(status("10.0.0.1", null)).as("no guess").isEqualTo(401);
      assertThat(status("10.0.0.1", RIGHT)).as("does not reset the count").isEqualTo(200);
      assertThat(status("10.0.0.1", "Bearer guess")).isEqualTo(401);
    }
    nanos.set(59_000_000_000L);
    assertThat(status("10.0.0.1", "Bearer guess")).isEqualTo(429);
    assertThat(status("10.0.0.1", RIGHT)).isEqualTo(429);
    assertThat(status("10.0.0.2", RIGHT)).isEqualTo(200);
    assertThat(log)
        .hasSize(10)
        .endsWith("authentication failed for 10.0.0.1: wrong password, attempt 10 of 10");

    nanos.set(61_000_000_000L);
    assertThat(status("10.0.0.1", RIGHT)).isEqualTo(200);
  }

  @Test
  void theAddressesOfOneIpv6NetworkCountTogether() throws UnknownHostException {
    for (int i = 0; i < 10; i++) {
      assertThat(status("fd00:0:0:1::" + i, "Bearer guess")).isEqualTo(401);
    }
    assertThat(status("fd00:0:0:1::ff", RIGHT)).isEqualTo(429);
    assertThat(status("fd00:0:0:2::ff", RIGHT)).isEqualTo(200);
  }

  private int status(String address, @Nullable String authorization) throws UnknownHostException {
    try {
      check.check(InetAddress.getByName(address), authorization);
      return 200;
    } catch (HttpResponseException e) {
      return e.getStatus();
    }
  }
}
