package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.TestObjects.Delivery;
import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.WorkflowJobFact;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Gitea's payloads resemble GitHub's, but the addresses of its pages differ. */
class GiteaPagesTest {
  private static final String SHOP = "https://git.example/team/shop";
  private static final String SHA = "b".repeat(40);

  @Test
  void aDirectCommitHasAPageInTheRepositoryOfThePullRequests() {
    String opened =
        """
        'action':'opened','pull_request':{'id':5,'number':1,'state':'open','html_url':'%s/pulls/1',
        'created_at':'2026-03-02T09:00:00Z','updated_at':'2026-03-02T09:00:00Z','base':{'ref':'main'}}""";
    String pushed =
        """
        'ref':'refs/heads/main','before':'%s','after':'%2$s','total_commits':1,
        'commits':[{'id':'%2$s','message':'Fix the cart','timestamp':'2026-03-02T10:00:00Z'}]""";
    CaseRows rows =
        rows(
            delivery("pull_request", opened.formatted(SHOP)),
            delivery("push", pushed.formatted("a".repeat(40), SHA)));
    assertThat(rows.all(ChangeFact.class))
        .extracting(change -> change.ids().url())
        .containsExactly(SHOP + "/commit/" + SHA);
  }

  @Test
  void aJobHasThePageOfItsRun() {
    String times =
        """
        'status':'completed','conclusion':'success','run_attempt':0,'head_sha':'%s',
        'started_at':'2026-03-02T10:00:00Z','completed_at':'2026-03-02T10:01:00Z'"""
            .formatted(SHA);
    String run = "'action':'completed','workflow_run':{'id':70,'html_url':'%s/actions/runs/3',%s}";
    String job = "'action':'completed','workflow_job':{'id':91,'run_id':70,'name':'build',%s}";
    CaseRows rows =
        rows(
            delivery("workflow_run", run.formatted(SHOP, times)),
            delivery("workflow_job", job.formatted(times)));
    assertThat(rows.all(WorkflowJobFact.class))
        .extracting(WorkflowJobFact::url)
        .containsExactly(SHOP + "/actions/runs/3");
  }

  private static CaseRows rows(Delivery... deliveries) {
    return CaseRows.of("Gitea", "", List.of(deliveries));
  }

  private static Delivery delivery(String type, String fields) {
    String body =
        """
        {%s,'repository':{'id':1,'full_name':'team/shop','default_branch':'main'},
        'sender':{'id':1,'login':'ada'}}"""
            .formatted(fields);
    return new Delivery(
        "gitea", type, body.replace('\'', '"'), Instant.parse("2026-03-02T10:02:00Z"));
  }
}
