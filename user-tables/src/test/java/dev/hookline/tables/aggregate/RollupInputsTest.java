package dev.hookline.tables.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.tables.typed.TypedColumn;
import dev.hookline.tables.typed.TypedTable;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollupInputsTest {
  private static final TypedTable TABLE =
      new TypedTable(
          "orders",
          "custom-shop",
          null,
          List.of(),
          false,
          List.of(
              column("name", "String", false),
              column("grouped", "String", false),
              column("kept", "String", true),
              column("flag", "UInt8", false)),
          null,
          1,
          0);

  /** A {@code #} marks each column that must be read as its hash. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "(uniqExact(#name, #flag) / COUNT(#name))",
        "(uniqExact(#name, lower(name), flag))",
        "(uniqExactIf(#name, flag) + countIf(flag) + countIf(#name, flag = 1))",
        "(countIf((#name != '') AND (#flag IS NULL) AND (name != 'a')))",
        "(countIf(name = 'it\\'s count(name)'))",
        "(sum(length(name)) + sum(countSubstrings(name, 'a')))",
        "(countIf(arrayExists(name -> notEmpty(name), [kept])))",
        "(uniqExact(kept, grouped, event_id))"
      })
  void readsAHashOnlyWhereThatGivesTheSameCount(String marked) {
    assertThat(RollupInputs.countingHashes(marked.replace("#", ""), TABLE, List.of("grouped")))
        .isEqualTo(marked.replace("#", RollupInputs.HASH_PREFIX));
  }

  private static TypedColumn column(String name, String type, boolean keep) {
    return new TypedColumn(name, List.of(name), type, false, "UTC", "", keep, false, name, null);
  }
}
