package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.model.Repository;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArchivedRepositoryIT extends FactStoreFixture {

  @Test
  void archivingAndUnarchivingChangeTheRowsOfOlderEvents() {
    run(
        "INSERT INTO pull_requests (org, source, repo_id, id, number, state) VALUES ('acme', 'github', 7, 1, 1, 'open')");
    String waiting =
        "SELECT (SELECT count() FROM v_issues WHERE why_not IS NULL), count(next_actor) FROM v_pull_requests";
    for (boolean isArchived : List.of(false, true, false)) {
      insert(new Repository(origin(), 7, "acme/shop", "main", isArchived));
      assertThat(store.catchUp()).isEmpty();
      assertThat(run(waiting)).containsExactly(isArchived ? "0\t0" : "1\t1");
      assertCurrent();
    }
  }
}
