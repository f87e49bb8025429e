package dev.hookline.provider.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.MalformedBodyException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Event ids depend on which fields can be read from a body with the bytes ED A0 80. */
class EncodedSurrogateTest {
  private static final byte[] BODY =
      "{\"id\":\"a\",\"name\":\"\u00ed\u00a0\u0080\"}".getBytes(ISO_8859_1);
  private static final PathTree ID = PathTree.of(List.of("id"));
  private static final PathTree NAME = PathTree.of(List.of("name"));

  @Test
  void onlyTheStringThatHasItCannotBeRead() throws MalformedBodyException {
    assertThat(FieldReader.read(ContentType.JSON, BODY, ID).kind("id"))
        .isEqualTo(JsonValue.Kind.STRING);
    assertThatThrownBy(() -> FieldReader.read(ContentType.JSON, BODY, NAME))
        .isInstanceOf(MalformedBodyException.class);
  }

  @Test
  void theGatewayAcceptsTheBodyWhicheverFieldItReads() throws MalformedBodyException {
    assertThat(FieldReader.parse(ContentType.JSON, BODY, ID).isDecodable()).isTrue();
    assertThat(FieldReader.parse(ContentType.JSON, BODY, NAME).isDecodable()).isFalse();
  }
}
