package dev.hookline.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.model.Account;
import dev.hookline.model.Commit;
import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.Limits;
import dev.hookline.model.Push;
import dev.hookline.model.Repository;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the parts of objects that no view reads yet, and extreme bodies. The golden histories cover
 * the rest.
 */
class EventObjectsTest {

  private static final String PUSH =
      "{'ref':'refs/heads/%s','before':'0000000','after':'b','forced':true,'commits':[%s],'repository':{'id':1,'full_name':'acme/shop','default_branch':'main','pushed_at':60}}";
  private static final String ISSUE =
      "{%s,'issue':{'id':'5','key':'SHOP-5','fields':{'summary':'a\\ud800','created':'2026-03-02T09:00:00.000+0000','updated':'2026-03-02T09:00:00.000+0000','issuetype':{'subtask':true},'resolution':{'name':'Duplicate'},'labels':['x',{'y':[']']},'z']}}}";

  @Test
  void aPushListsItsCommitsInOrder() {
    NormalizedEvent event =
        normalize(
            "github",
            "push",
            PUSH.formatted(
                "main",
                "{'id':'a','distinct':false,'added':['x/\\u00e4'],'removed':[ 'y' ]},{'id':'b','message':'Fix (#3)\\n"
                    + "x".repeat(9000)
                    + "\\n(cherry picked from commit 1234567)'}"));
    Push push = only(event, Push.class).get(0);
    assertThat(push)
        .isEqualTo(
            new Push(
                push.origin(),
                1,
                "main",
                false,
                true,
                Instant.ofEpochSecond(60),
                "",
                "b",
                true,
                false,
                true,
                false,
                "",
                false,
                2));
    List<Commit> commits = only(event, Commit.class);
    assertThat(commits)
        .map(
            c ->
                c.position()
                    + " "
                    + c.sha()
                    + " "
                    + c.isNew()
                    + " "
                    + c.paths()
                    + " "
                    + c.subject())
        .containsExactly("1 a false [x/ä, y] ", "2 b true [] Fix (#3)");
    assertThat(commits.get(1).mentions().cherryPickedFrom()).containsExactly("1234567");
    assertThat(only(event, Repository.class))
        .map(Repository::defaultBranch)
        .containsExactly("main");
  }

  @Test
  void aHugePushGivesBoundedObjects() {
    String paths =
        IntStream.range(0, 100)
            .mapToObj(i -> "'apps/orders/src/" + i + ".java'")
            .collect(Collectors.joining(","));
    String commits =
        IntStream.range(0, 8000)
            .mapToObj(i -> "{'id':'" + i + "','added':[" + paths + "]}")
            .collect(Collectors.joining(","));
    NormalizedEvent event =
        normalize("github", "push", PUSH.formatted("x".repeat(300_000), commits));
    assertThat(only(event, Push.class)).map(Push::commitCount).containsExactly(8000L);
    assertThat(only(event, Commit.class)).hasSize(Limits.MAX_COMMITS);
    assertThat(event.objects().toString().length()).isLessThan(2_000_000);
  }

  @Test
  void aFormGivesTheSameObjectsAsItsStoredJson() {
    byte[] json =
        PUSH.formatted("main", "{'id':'a','added':['x y']}").replace('\'', '"').getBytes(UTF_8);
    byte[] form = ("payload=" + URLEncoder.encode(new String(json, UTF_8), UTF_8)).getBytes(UTF_8);
    WebhookRecord sent = Bodies.record("github", "push", ContentType.FORM, form, Bodies.RECEIVED);
    WebhookRecord stored =
        new WebhookRecord(
            sent.identity(),
            "",
            "",
            "push",
            ContentType.JSON,
            sent.receivedAt(),
            sent.contentHash(),
            json);
    assertThat(Bodies.event(Bodies.NORMALIZER.normalize(stored, 0, 0)).objects())
        .hasSize(3)
        .isEqualTo(Bodies.event(Bodies.NORMALIZER.normalize(sent, 1, 2)).objects());
  }

  @Test
  void aDeploymentKeepsTheHashesOfItsPayload() {
    NormalizedEvent event =
        normalize(
            "github",
            "deployment_status",
            "{'repository':{'id':1},'deployment_status':{'id':2,'created_at':60},'deployment':{'id':3,'ref':'v1','created_at':60,'payload':{'images':['shop:0123abc']}}}");
    assertThat(only(event, DeploymentStatus.class))
        .map(s -> s.deploymentId() + " " + s.ref() + " " + s.payloadHashes())
        .containsExactly("3 v1 [0123abc]");
  }

  @Test
  void aDeploymentOverADayAfterItsReceiptIsDropped() {
    String body =
        "{'repository':{'id':1},'deployment_status':{'id':2,'created_at':'%s'},'deployment':{'id':3,'created_at':60}}";
    Instant limit = Bodies.RECEIVED.plusSeconds(86_400);

    assertThat(normalize("github", "deployment_status", body.formatted(limit)).objects())
        .hasSize(1);
    assertThat(
            normalize("github", "deployment_status", body.formatted(limit.plusSeconds(1)))
                .objects())
        .isEmpty();
  }

  @Test
  void aCommitFromTheFutureStaysInTheGraph() {
    String body = PUSH.formatted("main", "{'id':'a','timestamp':'2027-03-02T09:00:00Z'}");

    assertThat(only(normalize("github", "push", body), Commit.class))
        .map(Commit::authoredAt)
        .containsExactly(Bodies.RECEIVED);
  }

  @Test
  void anIssueMayBeDueButNotResolvedInTheFuture() {
    String times =
        "'duedate':'2027-03-02','resolutiondate':'2027-03-02T09:00:00.000+0000','created'";
    String body = ISSUE.formatted("'x':1").replace("'created'", times);

    assertThat(only(normalize("jira", "jira:issue_updated", body), Issue.class))
        .map(issue -> issue.dueAt() + " " + issue.resolvedAt())
        .containsExactly("2027-03-02T00:00:00Z null");
  }

  @Test
  void anyValidJsonGivesItsObject() {
    String extra =
        "'a':1234567890123456789012345,'b':'" + "x".repeat(2_000_000) + "','\\ud83d':'\\udc00'";
    assertThat(only(normalize("jira", "jira:issue_created", ISSUE.formatted(extra)), Issue.class))
        .map(i -> i.title() + " " + i.isSubtask() + " " + i.closeReason() + " " + i.labels())
        .containsExactly("a\uFFFD true duplicate [x, z]");
  }

  @Test
  void aJiraIssueWithoutSelfHasNoUrl() {
    assertThat(only(normalize("jira", "jira:issue_created", ISSUE.formatted("'x':1")), Issue.class))
        .map(Issue::url)
        .containsExactly("");
  }

  @Test
  void aCustomFieldNamedStatusIsNoTransition() {
    String changelog =
        "'changelog':{'items':[{'field':'status','to':'1'},{'field':'Status','fieldId':'customfield_1','to':'2'},{'field':'Status','fieldtype':'custom','to':'3'}]}";
    assertThat(
            only(
                normalize("jira", "jira:issue_updated", ISSUE.formatted(changelog)),
                IssueTransition.class))
        .map(IssueTransition::toId)
        .containsExactly("1");
  }

  @Test
  void aPostFunctionGivesItsIssue() {
    String body = ISSUE.formatted("'transition':{'to_status':'Done'}");
    Delivery delivery =
        new Delivery(
            "acme",
            "jira",
            name -> Optional.empty(),
            body.replace('\'', '"').getBytes(UTF_8),
            Bodies.RECEIVED);
    Identification identified = Providers.all().get("jira").identify(delivery, ContentType.JSON);
    String type = ((Identification.Identified) identified).eventType();
    assertThat(only(normalize("jira", type, body), Issue.class)).hasSize(1);
  }

  @Test
  void anAccountHasTheNameOfTheNewestEvent() {
    String body = "{'action':'edited','sender':{'id':7,'login':'%s'},'issue':{'updated_at':%d}}";
    assertThat(
            Stream.of(body.formatted("old", 60), body.formatted("new", 61))
                .map(
                    payload ->
                        only(normalize("github", "issues", payload), Account.class)
                            .get(0)
                            .origin()
                            .version())
                .toList())
        .isSorted()
        .doesNotHaveDuplicates();
  }

  private static NormalizedEvent normalize(String source, String eventType, String json) {
    return Bodies.normalize(source, eventType, json.replace('\'', '"').getBytes(UTF_8));
  }

  private static <T> List<T> only(NormalizedEvent event, Class<T> type) {
    return event.objects().stream().filter(type::isInstance).map(type::cast).toList();
  }
}
