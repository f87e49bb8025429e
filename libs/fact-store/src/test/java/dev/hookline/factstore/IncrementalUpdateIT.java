package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.model.IssueTransition;
import org.junit.jupiter.api.Test;

/** Cases of incremental updates that are too rare for {@link FactStorePropertyIT}. */
class IncrementalUpdateIT extends FactStoreFixture {

  @Test
  void aDeletedIssueNamesNoCategoryAsItMayLeaveItsProjectUnseen() {
    store = new FactStore(writer, new FactStore.Limits(1 << 30, 0), steps::add);
    String categories =
        "SELECT ifNull(from_category, 'unknown') FROM fact_issue_transitions FINAL WHERE id = 1";
    insert(
        issue(2, 7, "other"),
        new IssueTransition(origin(), 7, 2, TIME, "status", "open", "qa", "", "", "indeterminate"),
        new IssueTransition(origin(), 7, 1, TIME, "status", "qa", "closed", "", "", "done"));
    store.catchUp();
    assertThat(run(categories)).containsExactly("indeterminate");

    insert(issue(2, 7, ""));
    store.catchUp();
    insert(issue(2, 8, ""));
    store.catchUp();

    assertThat(run(categories)).containsExactly("unknown");
    assertCurrent();
  }

  @Test
  void aCachedScopeThatTakesHalfOfTheHeapIsNotReadAgain() {
    store = new FactStore(writer, new FactStore.Limits(50 << 20, 5_000), steps::add);
    run(
        """
        INSERT INTO tags (org, source, repo_id, name, sha)
        SELECT 'acme', 'github', 7, toString(number), 'abc1234' FROM numbers(%d)"""
            .formatted(Backlog.MAX_BATCH_OBJECTS + 1));
    assertThat(store.catchUp()).isEmpty();
    insert(deployment("production"));

    assertThat(store.catchUp()).isEmpty();
    assertThat(steps).contains("part of delivery/");
    assertThat(run("SELECT deployment_id FROM fact_deployments FINAL")).containsExactly("1");
  }
}
