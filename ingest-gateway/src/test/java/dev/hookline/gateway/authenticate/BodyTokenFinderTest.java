package dev.hookline.gateway.authenticate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.hookline.config.Settings;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.secrets.OrganisationConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

/** What a request can cost before its token is known. */
class BodyTokenFinderTest {

  private static final int MIB = 1024 * 1024;

  private static final String TOKEN = "\"api_key\": \"secret\"";
  private static final Map<String, ?> ORGANISATION =
      Map.of("secrets", Map.of("custom-posthog", List.of("secret")));

  private final Authenticator authenticator =
      new Authenticator(
          new OrganisationRegistry(
              Map.of("acme", Settings.of(OrganisationConfig.class, ORGANISATION)),
              new GatewayMetrics()));

  @Test
  void concurrentSearchesDoNotRefuseEachOther() throws Exception {
    Delivery honest = gzip("{" + field(5 * MIB) + "," + TOKEN + "}");
    Delivery stranger = gzip("{\"a\":[" + "1,".repeat(12_000_000) + "1]}");
    int pairs = 2 * Runtime.getRuntime().availableProcessors();
    List<Callable<List<Integer>>> senders =
        Collections.nCopies(pairs, () -> List.of(status(stranger), status(honest)));
    ExecutorService threads = Executors.newFixedThreadPool(pairs);
    try {
      for (Future<List<Integer>> statuses : threads.invokeAll(senders)) {
        assertThat(statuses.get()).containsExactly(401, 200);
      }
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  void onlyTheStartAndTheEndOfACompressedBodyAreParsed() throws IOException {
    String large = field(MIB);
    String small = field(30_000);
    assertThat(status(gzip("{" + small + "," + TOKEN + "," + large + "}"))).isEqualTo(200);
    assertThat(status(gzip("{" + large + "," + TOKEN + "," + small + "}\n"))).isEqualTo(200);
    assertThat(status(gzip("{" + field(24 * MIB) + "," + TOKEN + "}"))).isEqualTo(200);
    assertThat(status(gzip("{" + field(26 * MIB) + "," + TOKEN + "}"))).isEqualTo(401);

    String inTheMiddle = "{" + large + "," + TOKEN + "," + large + "}";
    assertThat(status(gzip(inTheMiddle))).isEqualTo(401);
    assertThat(status(plain(inTheMiddle))).isEqualTo(200);
  }

  @Test
  void aTokenAtTheEndIsFoundAcrossTheBoundaryOfABufferOrAMember() throws IOException {
    for (int bytes = 128 * 1024 - 40; bytes < 128 * 1024; bytes++) {
      assertThat(status(gzip("{" + field(bytes) + "," + TOKEN + "}"))).isEqualTo(200);
    }
    assertThat(status(gzip("{" + field(MIB) + ",\"api_", "", "key\":\"\\u0073ecret\"}")))
        .isEqualTo(200);
  }

  /** A token in an event would be stored, because only the top-level field is redacted. */
  @Test
  void aFieldOfTheSameNameInAnEventIsNotTheToken() throws IOException {
    String start = "{" + field(MIB) + ",";
    assertThat(status(gzip(start + "\"b\":[{" + TOKEN + "}]}"))).isEqualTo(401);
    assertThat(status(gzip(start + "\"b\":{" + TOKEN + "}}"))).isEqualTo(401);
    assertThat(status(gzip(start + "\"b\":{\"api_key\":\"x\"}," + TOKEN + "}"))).isEqualTo(200);
  }

  @Test
  void aLaterUseOfTheNameDoesNotHideTheToken() throws IOException {
    String start = "{" + field(MIB) + "," + TOKEN;
    assertThat(status(gzip(start + ",\"b\":{\"api_key\":\"x\"},\"c\":\"api_key\"}")))
        .isEqualTo(200);
  }

  @Test
  void deepNestingAndManyMembersAreRefused() throws IOException {
    assertThat(status(gzip("{\"a\":" + "[".repeat(20 * MIB)))).isEqualTo(401);
    assertThat(status(gzip("{" + field(MIB) + "," + TOKEN + ",\"a\":" + "[".repeat(30_000))))
        .isEqualTo(401);
    for (String member : List.of("", " ")) {
      String bytes = new String(gzip(member).body(), ISO_8859_1);
      assertThat(status(delivery("gzip", bytes.repeat(100_000).getBytes(ISO_8859_1))))
          .isEqualTo(401);
    }
  }

  @Test
  void aLongValueIsNotKeptInMemory() throws IOException {
    String digits = "1".repeat(20 * MIB);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    for (String json :
        new String[] {"{\"api_key\":\"%s\"}", "{\"%s\":1}", "{\"a\":%s}", "{\"a\":\"%s\"}"}) {
      for (Delivery delivery :
          List.of(plain(json.formatted(digits)), gzip(json.formatted(digits)))) {
        long before = threads.getCurrentThreadAllocatedBytes();

        assertThat(status(delivery)).as(json).isEqualTo(401);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).as(json).isLessThan(10 * MIB);
      }
    }
  }

  private int status(Delivery delivery) {
    try {
      var unused = authenticator.authenticate(delivery);
      return 200;
    } catch (EarlyResponse e) {
      return e.response().status();
    }
  }

  private static String field(int bytes) {
    return "\"batch\":[\"" + "x".repeat(bytes) + "\"]";
  }

  private static Delivery plain(String json) {
    return delivery("identity", json.getBytes(UTF_8));
  }

  private static Delivery gzip(String... members) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    for (String member : members) {
      try (OutputStream out = new GZIPOutputStream(body)) {
        out.write(member.getBytes(UTF_8));
      }
    }
    return delivery("gzip", body.toByteArray());
  }

  private static Delivery delivery(String encoding, byte[] body) {
    RequestHeaders headers =
        name -> Optional.of(encoding).filter(any -> name.equals("Content-Encoding"));
    return new Delivery("acme", "custom-posthog", headers, body, Instant.EPOCH);
  }
}
