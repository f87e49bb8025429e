package dev.hookline.gateway.authenticate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.management.ThreadMXBean;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.provider.Delivery;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** What a request can cost before its token is known. */
class BodyTokenFinderTest {

  private static final int MIB = 1024 * 1024;

  @Test
  void aCompressedBodyIsSearchedBeyondItsSizeOnlyIfAThreadIsFreeForThat() throws Exception {
    BodyTokenFinder busy = new BodyTokenFinder(0);
    assertThat(busy.find(gzip(tokenAfter(10_000)), "key")).contains("secret");
    assertThat(busy.find(plain(tokenAfter(MIB)), "key")).contains("secret");
    assertThatExceptionOfType(EarlyResponse.class)
        .isThrownBy(() -> busy.find(gzip(tokenAfter(MIB)), "key"))
        .matches(refusal -> refusal.response().status() == 503);

    BodyTokenFinder free = new BodyTokenFinder(1);
    assertThat(free.find(gzip(tokenAfter(26 * MIB)), "key")).isEmpty();
    assertThat(free.find(gzip(tokenAfter(5 * MIB)), "key")).contains("secret");
  }

  @Test
  void aLongValueIsNotKeptInMemory() throws EarlyResponse {
    String digits = "1".repeat(20 * MIB);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    for (String json :
        new String[] {"{\"key\":\"%s\"}", "{\"%s\":1}", "{\"a\":%s}", "{\"a\":\"%s\"}"}) {
      Delivery delivery = plain(json.formatted(digits));
      long before = threads.getCurrentThreadAllocatedBytes();

      assertThat(new BodyTokenFinder(1).find(delivery, "key")).as(json).isEmpty();

      assertThat(threads.getCurrentThreadAllocatedBytes() - before).as(json).isLessThan(10 * MIB);
    }
  }

  private static String tokenAfter(int bytes) {
    return "{\"batch\":[\"" + "x".repeat(bytes) + "\"],\"key\":\"secret\"}";
  }

  private static Delivery plain(String json) {
    return new Delivery("o", "s", name -> Optional.empty(), json.getBytes(UTF_8), Instant.EPOCH);
  }

  private static Delivery gzip(String json) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(body)) {
      out.write(json.getBytes(UTF_8));
    }
    return new Delivery("o", "s", name -> Optional.of("gzip"), body.toByteArray(), Instant.EPOCH);
  }
}
