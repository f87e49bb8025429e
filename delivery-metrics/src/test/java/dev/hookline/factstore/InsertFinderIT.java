package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.factstore.InsertPosition.Part;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InsertFinderIT extends FactStoreFixture {

  @Test
  void anotherReplicaDoesNotContinueAPositionEvenIfBothStartedTogether() {
    InsertPosition now = new InsertFinder(writer).position();
    InsertPosition elsewhere =
        new InsertPosition(now.time(), "another", now.serverStart(), now.tables());

    assertThat(now.continues(elsewhere)).isFalse();
  }

  @Test
  void aBlockThatAReplicaGetsAfterAHigherBlockIsNewEvenAfterAMerge() {
    // The embedded ClickHouse cannot write to replicated tables, so the test fakes the gap in the
    // block numbers.
    insert(issue(2, 7, "fetched late"));
    insert(issue(3, 7, "seen"));
    long late = Long.parseLong(run("SELECT _block_number FROM issues WHERE id = 2").get(0));
    run("OPTIMIZE TABLE issues FINAL");
    InsertFinder log = new InsertFinder(writer);
    InsertPosition now = log.position();
    Part all = now.tables().get("issues").parts().get(0);
    List<Part> withGap =
        List.of(new Part(all.firstBlock(), late - 1), new Part(late + 1, all.lastBlock()));
    Map<String, InsertPosition.Table> tables = new HashMap<>(now.tables());
    tables.compute(
        "issues",
        (name, table) -> new InsertPosition.Table(withGap, table.mutations(), table.sweeps()));
    InsertPosition earlier =
        new InsertPosition(now.time(), now.server(), now.serverStart(), tables);

    assertThat(now.continues(earlier)).isTrue();
    assertThat(log.objects(earlier, now))
        .flatExtracting(rows -> rows.ids().idsOf(InputTable.ISSUES))
        .containsExactly("2");
    assertThat(log.objects(now, now)).isEmpty();
  }
}
