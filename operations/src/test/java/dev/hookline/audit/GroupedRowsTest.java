package dev.hookline.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.audit.AuditEntry.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupedRowsTest {
  private static final int MAX_GROUPS = 3;

  @Test
  void aFileWithTooManyGroupsIsSplit() {
    assertFoldedInBoundedMemory(IntStream.range(0, 600).mapToObj(Integer::toString).toList());
  }

  @Test
  void groupsWithTheSameHashAreSplitToo() {
    // "Aa" and "BB" have the same hash code.
    assertFoldedInBoundedMemory(
        IntStream.range(32, 64)
            .mapToObj(n -> Integer.toBinaryString(n).replace("0", "Aa").replace("1", "BB"))
            .toList());
  }

  private static void assertFoldedInBoundedMemory(List<String> groups) {
    Map<String, List<Long>> inMemory = new HashMap<>();
    List<String> finished = new ArrayList<>();
    try (var rows = new GroupedRows<>(AuditEntry::read, MAX_GROUPS, 0)) {
      for (long offset = 0; offset < 3; offset++) {
        for (String group : groups) {
          rows.add(group, new AuditEntry(Kind.ROW, 0, offset));
        }
      }
      rows.fold(
          group -> {
            inMemory.put(group, new ArrayList<>());
            assertThat(inMemory).hasSizeLessThanOrEqualTo(MAX_GROUPS);
            return group;
          },
          (group, row) -> inMemory.get(group).add(row.offset()),
          group -> {
            assertThat(inMemory.remove(group)).containsExactly(0L, 1L, 2L);
            finished.add(group);
          });
    }
    assertThat(finished).containsExactlyInAnyOrderElementsOf(groups);
  }
}
