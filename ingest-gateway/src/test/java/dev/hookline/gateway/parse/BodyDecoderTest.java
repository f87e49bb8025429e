package dev.hookline.gateway.parse;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.hookline.config.Settings;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.SourceDescription;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the bodies of these tests, each character stands for one byte. */
class BodyDecoderTest {

  private static final CustomProvider PROVIDER =
      new CustomProvider(
          "custom-a", Settings.of(SourceDescription.class, Map.of("signature", "token")));
  private static final Map<String, String> GZIP = Map.of("Content-Encoding", "gzip");

  /** An event's id may be the hash of this JSON, so its bytes must be the same in every release. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                 | a=M%C3%BCller+%2B&&b&c=x=y& | {"a":"Müller +","b":"","c":"x=y"}
          ''                 | a=1&b=2&a=3&a=              | {"a":["1","3",""],"b":"2"}
          ''                 | a=Ã¼%EF%BF%BD%00%22         | {"a":"ü\uFFFD\\u0000\\""}
          ''                 | a=Ã%BC&=&=2                 | {"a":"ü","":["","2"]}
          charset=utf8       | a=M%C3%BCller               | {"a":"Müller"}
          charset=ISO-8859-1 | a=1                         | {"a":"1"}
          charset=ISO-8859-1 | payload=%7b%7d&a=%FC        | payload=%7b%7d&a=%FC
          ''                 | payload={"a":"%c3%bc"}      | payload={"a":"%c3%bc"}
          """)
  void aFormInUtf8KeepsItsJson(String parameter, String form, String json) throws Exception {
    assertThat(decode(form(parameter), form)).isEqualTo(json);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          charset=ISO-8859-1     | a=M%FCller&%F6=ä | {"a":"Müller","ö":"ä"}
          CHARSET="windows-1252" | a=%80            | {"a":"€"}
          charset=Shift_JIS; q=1 | a=%83A           | {"a":"ア"}
          charset=ISO-8859-1     | a=%C3%BC         | {"a":"Ã¼"}
          charset=ISO-8859-1     | a=1&payload=%FC& | a=1&payload=%C3%BC&
          """)
  void anyOtherFormIsReadInItsCharset(String parameter, String form, String json) throws Exception {
    assertThat(decode(form(parameter), form)).isEqualToIgnoringNewLines(json);
  }

  @Test
  void twoFormsDifferEvenIfOneReadsAsTheOtherInUtf8() throws Exception {
    Map<String, String> latin = form("charset=ISO-8859-1");

    assertThat(decode(latin, "a=%FC")).isNotEqualTo(decode(latin, "a=%C3%BC"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                      | a=M%FCller  | UTF-8
          ''                      | a=Müller    | UTF-8
          ''                      | a%FC=1      | UTF-8
          charset=UTF-8           | a=%ED%A0%80 | UTF-8
          charset=UTF-8           | a=%C1%81    | UTF-8
          charset=US-ASCII        | a=%C3%BC    | US-ASCII
          charset=US-ASCII        | payload=%FC | US-ASCII
          charset=windows-1252    | a=%81       | windows-1252
          charset=windows-31j     | a=%87%90    | windows-31j
          charset=x-JISAutoDetect | a=%FC       | x-JISAutoDetect
          charset=unknown         | a=1         | unknown
          charset=-               | a=%FC       | charset
          charset="a              | a=%FC       | charset
          ''                      | a=%+1       | %25
          ''                      | a=%-0       | %25
          ''                      | a=%4&b=1    | %25
          """)
  void aFormThatWouldLoseBytesIsRefused(String parameter, String form, String detail) {
    assertRefused(form(parameter), form, detail);
  }

  /** The sizes put the end of a member at every place of the inflater's buffer. */
  @Test
  void gzipIsAcceptedOnlyIfItsMembersCoverTheWholeBody() throws Exception {
    Random random = new Random(1);
    StringBuilder text = new StringBuilder();
    while (text.length() < 1_400) {
      text.append((char) ('!' + random.nextInt(90)));
      String member = gzip(text.toString());
      String size = member.substring(member.length() - Integer.BYTES);

      assertThat(decode(GZIP, member + gzip("") + member)).isEqualTo(text.toString().repeat(2));
      assertRefused(GZIP, member + "\0" + member, "gzip");
      assertRefused(GZIP, member + member + "x" + member.substring(1), "gzip");
      assertRefused(GZIP, member + size, "gzip");
    }
  }

  @Test
  void gzipWhoseLastMemberIsTruncatedOrCorruptIsRefused() throws Exception {
    String member = gzip("{\"id\":1}\n");
    for (int length = 1; length < member.length(); length++) {
      assertRefused(GZIP, member + member.substring(0, length), "gzip");
    }
    assertRefused(GZIP, member + member.substring(0, 10) + gzip("{}").substring(11), "gzip");
    assertRefused(GZIP, gzip("") + "\0".repeat(8), "gzip");
  }

  private static void assertRefused(Map<String, String> headers, String body, String detail) {
    assertThatExceptionOfType(EarlyResponse.class)
        .isThrownBy(() -> decode(headers, body))
        .satisfies(
            refusal -> {
              assertThat(refusal.response().status()).isEqualTo(400);
              assertThat(refusal.response().fields().path("detail").asText()).contains(detail);
            });
  }

  private static Map<String, String> form(String parameter) {
    return Map.of("Content-Type", "application/x-www-form-urlencoded; " + parameter);
  }

  private static String decode(Map<String, String> headers, String body) throws EarlyResponse {
    Delivery delivery =
        new Delivery(
            "acme",
            "custom-a",
            name -> Optional.ofNullable(headers.get(name)),
            body.getBytes(ISO_8859_1),
            Instant.EPOCH);
    InFlightLimiter.Permit permit = new InFlightLimiter(1, 1 << 20).tryEnter().orElseThrow();
    return new String(BodyDecoder.decode(PROVIDER, delivery, permit).body(), UTF_8);
  }

  private static String gzip(String text) throws IOException {
    ByteArrayOutputStream member = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(member)) {
      out.write(text.getBytes(UTF_8));
    }
    return member.toString(ISO_8859_1);
  }
}
