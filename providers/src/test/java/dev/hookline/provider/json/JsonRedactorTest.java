package dev.hookline.provider.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonRedactorTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a         | {"a":"x\\"}","ab":"é","b":{"a":1}}         | {"a":null,"ab":"é","b":{"a":1}}
          a         | { "é" : 1.50 , "a" : -1e5 }              | { "é" : 1.50 , "a" : null }
          a         | {"a":{"b":["]"]},"a":true,"\\u0061":[1]}  | {"a":null,"a":null,"\\u0061":null}
          a.*       | {"a":{"b":1,"c":{"d":2}},"e":3}          | {"a":{"b":null,"c":null},"e":3}
          a.*.b     | {"a":[{"b":1,"c":2},7,[{"b":3}]]}        | {"a":[{"b":null,"c":2},7,[{"b":null}]]}
          a.b       | {"a":[{"b":1},{"b":2}],"a.b":3}          | {"a":[{"b":null},{"b":null}],"a.b":null}
          a.1       | {"a":[1,2,3]}                            | {"a":[1,null,3]}
          a[0]      | {"a":[1,2,3]}                            | {"a":[null,2,3]}
          ["a.b"]   | {"a":{"b":1},"a.b":2}                    | {"a":{"b":null},"a.b":null}
          t["a.b"]  | {"t.a.b":1,"t[a.b]":2}                   | {"t.a.b":null,"t[a.b]":null}
          a.b       | {"a":"ew0KImIiOjF9","c":"x y"}           | {"a":null,"c":"x y"}
          a.*.b     | {"a":"Wwp7ImIiOjF9XQ"}                   | {"a":null}
          a.b       | {"a":"b\\nann@example.org"}              | {"a":null}
          a.*.b     | {"a":{"k":"{\\"b\\":1}","l":"x y"}}      | {"a":{"k":null,"l":"x y"}}
          *.b       | {"a":"b=1","c":2}                        | {"a":"b=1","c":2}
          a.b       | {"a":"cus_1"}                            | {"a":"cus_1"}
          $set.A B  | {"$set":{"A B":"x"}}                     | {"$set":{"A B":null}}
          a,a.b,*.c | {"a":{"b":1},"d":{"c":2}}                | {"a":null,"d":{"c":null}}
          """)
  void removesTheValuesAndKeepsAllOtherBytes(String paths, String json, String redacted) {
    assertThat(redact(paths, json)).isEqualTo(redacted);
  }

  @Test
  void findsValuesBeyondTheParsersBuffer() {
    String padding = "é".repeat(20_000);

    assertThat(redact("b", "{\"a\":\"%s\",\"b\":\"%1$s\",\"c\":1}".formatted(padding)))
        .isEqualTo("{\"a\":\"%s\",\"b\":null,\"c\":1}", padding);
  }

  private static String redact(String paths, String json) {
    return new String(
        JsonRedactor.redact(json.getBytes(UTF_8), PathMatcher.of(paths.split(",", -1))), UTF_8);
  }
}
