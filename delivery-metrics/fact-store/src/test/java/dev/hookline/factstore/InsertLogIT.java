package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.factstore.Position.Part;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InsertLogIT extends FactStoreFixture {

  @Test
  void anotherReplicaDoesNotContinueAPositionEvenIfBothStartedTogether() {
    Position now = new InsertLog(writer).position();
    Position elsewhere = new Position(now.time(), "another", now.serverStart(), now.tables());

    assertThat(now.continues(elsewhere)).isFalse();
  }

  /** The embedded engine cannot write to replicated tables, so the test makes the gap itself. */
  @Test
  void aBlockThatAReplicaGetsAfterAHigherBlockIsNewEvenAfterAMerge() {
    insert(issue(2, 7, "fetched late"));
    insert(issue(3, 7, "seen"));
    long late = Long.parseLong(run("SELECT _block_number FROM issues WHERE id = 2").get(0));
    run("OPTIMIZE TABLE issues FINAL");
    InsertLog log = new InsertLog(writer);
    Position now = log.position();
    Part all = now.tables().get("issues").parts().get(0);
    List<Part> withGap =
        List.of(new Part(all.firstBlock(), late - 1), new Part(late + 1, all.lastBlock()));
    Map<String, Position.Table> tables = new HashMap<>(now.tables());
    tables.compute(
        "issues", (name, table) -> new Position.Table(withGap, table.mutations(), table.sweeps()));
    Position earlier = new Position(now.time(), now.server(), now.serverStart(), tables);

    assertThat(now.continues(earlier)).isTrue();
    assertThat(log.objects(earlier, now))
        .flatExtracting(rows -> rows.ids().idsOf(InputTable.ISSUES))
        .containsExactly("2");
    assertThat(log.objects(now, now)).isEmpty();
  }
}
