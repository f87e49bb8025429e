package dev.hookline.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class YamlEditorTest {

  /** A tilde stands for a line break. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          a: 1 # 😀~b: 2 # two   ; {"b": "x"}          ; a: 1 # 😀~b: "x" # two
          a:~  b: 1 # c~# d~e: 2 ; {"a": {"f": "x"}}   ; a:~  b: 1 # c~  f: "x"~# d~e: 2
          a:~- x~# c~b: 1        ; {"a": ["x", "y"]}   ; a:~- x~- "y"~# c~b: 1
          a:~- x~# c~b: 1        ; {"a": "y"}          ; a: "y"~# c~b: 1
          a: |~  key~~b: 1       ; {"a": "y"}          ; a: "y"~~b: 1
          a: |~  key~            ; {"b": "y"}          ; a: |~  key~b: "y"~
          a: # c~b: 1            ; {"a": {"c": "d"}}   ; a: {"c":"d"} # c~b: 1
          a: x                   ; {"a": ["x", "y"]}   ; a: ["x","y"]
          {"a": [ "x" ]~}        ; {"a": ["y"], "b": 1}; {"a": [ "x", "y" ], "b": 1~}
          {a: {}, b: [x,]}       ; {"a": {"c": 1}, "b": ["y"]}; {a: {"c": 1}, b: [x, "y",]}
          a: x                   ; {"a": null, "b": null}; a: null
          a: ${NAME}             ; {"a": "x", "b": "${y}"}; a: ${NAME}~b: "$${y}"
          """)
  void changesOnlyTheValuesThatDiffer(String before, String changes, String after)
      throws IOException {
    References references = new References(Path.of(""), Map.of("NAME", "x"));
    YamlEditor editor = new YamlEditor(before.replace('~', '\n'), references);

    for (int run = 0; run < 2; run++) {
      editor.merge(List.of(), new ObjectMapper().readTree(changes));
      assertThat(editor.text()).isEqualTo(after.replace('~', '\n'));
    }
  }
}
