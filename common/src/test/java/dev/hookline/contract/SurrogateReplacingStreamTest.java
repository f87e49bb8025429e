package dev.hookline.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class SurrogateReplacingStreamTest {

  @Test
  void findsAnEscapeAtEveryOffsetOfLongText() throws IOException {
    for (int offset = 0; offset < 20; offset++) {
      String json = "x".repeat(offset) + "ä]\\ud800" + "ü[".repeat(9);
      assertThat(new SurrogateReplacingStream(json.getBytes(UTF_8)).readAllBytes())
          .isEqualTo(json.replace("d800", "fffd").getBytes(UTF_8));
    }
  }

  @Test
  void replacesOnlyUnpairedEscapesWhereverAReadEnds() {
    String json = "^ud800 ^ud83d^ude00 ^^ud800 ^uDC00^ud800^ud83d^ude00 ^u00e4 ^ud8 ^ud800";
    String replaced = "^ufffd ^ud83d^ude00 ^^ud800 ^ufffd^ufffd^ud83d^ude00 ^u00e4 ^ud8 ^ufffd";
    for (int length = 1; length <= json.length(); length++) {
      SurrogateReplacingStream in =
          new SurrogateReplacingStream(json.replace('^', '\\').getBytes(UTF_8));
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
