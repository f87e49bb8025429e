package dev.hookline.facts.incremental;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IndexTest {
  private record Merge(String branch, int at) {}

  private final Dataflow flow = new Dataflow();
  private final Input<Merge> input = new Input<>(flow);
  private final Index<String, Merge> merges =
      input.relation().index(Merge::branch, Comparator.comparingInt(Merge::at));

  @Test
  void aRuleThatCountsTheValuesOfAKeyIsRight() {
    Supplier<String> isBusy = rule(index -> index.get("main").size() >= 5);

    for (int count = 1; count <= 8; count++) {
      input.add(new Merge("main", count));
      update();
      assertThat(isBusy.get()).isEqualTo(String.valueOf(count >= 5));
    }
  }

  @Test
  void noWayToReadAnIndexGivesAStaleResult() {
    List<Function<Index<String, Merge>, Object>> reads =
        List.of(
            index -> index.get("main").size(),
            index -> index.get("main").stream().skip(4).findFirst(),
            index -> index.first("main"),
            index -> index.last("main"),
            index -> index.stream("main").count(),
            index -> index.stream("main").skip(4).findFirst(),
            index -> index.from("main", merge -> merge.at() > 10).count(),
            index -> index.from("main", merge -> merge.at() > 10).limit(2).toList(),
            index -> index.before("main", merge -> merge.at() > 10).count(),
            index -> index.before("main", merge -> merge.at() > 10).skip(2).findFirst(),
            index -> index.counts().get("main"),
            index -> input.items().count());
    List<Supplier<String>> results = reads.stream().map(this::rule).toList();
    List<Merge> present = new ArrayList<>();
    Random random = new Random(1);

    for (int step = 0; step < 2_000; step++) {
      if (random.nextInt(20) < present.size()) {
        input.remove(present.remove(random.nextInt(present.size())));
      } else {
        present.add(new Merge("main", random.nextInt(20)));
        input.add(present.get(present.size() - 1));
      }
      update();
      for (int i = 0; i < reads.size(); i++) {
        assertThat(results.get(i).get())
            .as("read %d in step %d", i, step)
            .isEqualTo(String.valueOf(reads.get(i).apply(merges)));
      }
    }
  }

  @Test
  void aRuleThatReadsAStreamDoesNotRunAgainForADistantValue() {
    IntStream.range(0, 100).forEach(at -> input.add(new Merge("main", at)));
    List<Merge> runs = new ArrayList<>();
    rule(index -> runs.add(index.before("main", merge -> merge.at() > 50).findFirst().get()));

    input.add(new Merge("main", 10));
    input.add(new Merge("main", 100));
    update();

    assertThat(runs).containsExactly(new Merge("main", 50));
  }

  @Test
  void aFilterOrAKeyThatReadsAnIndexIsRefused() {
    input.add(new Merge("main", 1));
    Relation<Merge> busy = input.relation().filter(merge -> merges.get("main").size() >= 5);
    Index<Integer, Merge> byCount =
        input
            .relation()
            .index(merge -> merges.get("main").size(), Comparator.comparingInt(Merge::at));

    assertThatIllegalStateException().isThrownBy(() -> busy.derive(merge -> List.of(merge)));
    assertThatIllegalStateException().isThrownBy(() -> byCount.get(1));
  }

  @Test
  void aRuleThatReadsAllNamesDependsOnANewName() {
    NameIndex<String> earlier = new NameIndex<>("people");
    NameIndex<String> later = new NameIndex<>("people");
    later.put("ada", "Ada");

    Lookups read = Lookups.ofNames(() -> assertThat(earlier.all()).isEmpty());

    assertThat(read.intersects(Lookups.changedBetween(List.of(earlier), List.of(later)))).isTrue();
  }

  private Supplier<String> rule(Function<Index<String, Merge>, Object> read) {
    Supplier<List<String>> results =
        flow.compute(() -> List.of(String.valueOf(read.apply(merges))))
            .sorted(Comparator.naturalOrder());
    return () -> results.get().get(0);
  }

  private void update() {
    flow.refresh(Lookups.NONE);
    flow.finish();
  }
}
