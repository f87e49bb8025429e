package dev.hookline.contract;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LenientJsonStreamTest {

  @Test
  void findsAnEscapeAtEveryOffsetOfLongText() throws IOException {
    for (int offset = 0; offset < 20; offset++) {
      String json = "x".repeat(offset) + "ä]\\ud800" + "ü[".repeat(9);
      assertThat(new LenientJsonStream(json.getBytes(UTF_8)).readAllBytes())
          .isEqualTo(json.replace("d800", "fffd").getBytes(UTF_8));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"c080", "c181", "e08181", "eda080", "f0808181", "f4908080", "f7bfbfbf"})
  void theParserReadsASequenceThatIsNoCharacterAtEveryOffset(String hex) throws IOException {
    String sequence = new String(HexFormat.of().parseHex(hex), ISO_8859_1);
    for (int offset = 0; offset < 20; offset++) {
      String text = "x".repeat(offset) + sequence;
      byte[] json = "{\"%s\":\"%s\"}".formatted(text, text).getBytes(ISO_8859_1);

      long end =
          JsonBody.read(
              ContentType.JSON,
              json,
              (body, parser) -> parser.skipChildren().currentLocation().getByteOffset());

      assertThat(end).isEqualTo(json.length);
    }
  }

  @Test
  void leavesValidCharactersAsTheyAre() throws IOException {
    byte[] json = "\u0080\u0800\ud7ff\ue000\ud800\udc00\udbff\udfff".getBytes(UTF_8);

    assertThat(new LenientJsonStream(json).readAllBytes()).isEqualTo(json);
  }

  @Test
  void replacesOnlyUnpairedEscapesWhereverAReadEnds() {
    String json = "^ud800 ^ud83d^ude00 ^^ud800 ^uDC00^ud800^ud83d^ude00 ^u00e4 ^ud8 ^ud800";
    String replaced = "^ufffd ^ud83d^ude00 ^^ud800 ^ufffd^ufffd^ud83d^ude00 ^u00e4 ^ud8 ^ufffd";
    for (int length = 1; length <= json.length(); length++) {
      LenientJsonStream in = new LenientJsonStream(json.replace('^', '\\').getBytes(UTF_8));
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      byte[] buffer = new byte[length + 1];
      for (int n = in.read(buffer, 1, length); n >= 0; n = in.read(buffer, 1, length)) {
        out.write(buffer, 1, n);
      }
      assertThat(out.toString(UTF_8))
          .as("reads of %d", length)
          .isEqualTo(replaced.replace('^', '\\'));
    }
  }
}
