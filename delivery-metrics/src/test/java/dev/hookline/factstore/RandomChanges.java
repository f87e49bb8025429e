package dev.hookline.factstore;

import dev.hookline.model.Account;
import dev.hookline.model.Commit;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.Incident;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Repository;
import dev.hookline.model.ServiceAlert;
import dev.hookline.model.Tag;
import dev.hookline.model.TeamChange;
import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import dev.hookline.model.WorkflowTransition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/**
 * Generates random catalogs and objects. It uses so few ids and names that the objects often
 * replace and refer to each other. All sources use the same ids, and versions often arrive out of
 * order.
 */
final class RandomChanges {

  static final String INVALID_CATALOG = "{\"colour\": 1}";

  /** An id that a double cannot represent exactly. */
  private static final long HIGH_ID = (1L << 61) + 2;

  private static final String ODD_NAME = "it's 100%s \\ {odd}";
  private static final List<String> REPOSITORIES =
      List.of("acme/web", "acme/app", "acme/fleet", "acme/" + ODD_NAME);
  private static final List<String> SERVICES = List.of("web", "app", "billing", ODD_NAME);
  private static final List<String> LOGINS = List.of("mira", "jan", "Copilot");
  private static final List<String> STATUSES = List.of("1", "2", "3", "closed");

  private final Random random;
  private int events;

  RandomChanges(Random random) {
    this.random = random;
  }

  /** Returns a valid catalog, whose services cause scopes to be merged and split. */
  String catalog() {
    return """
        {"deployments": [{"by": "deployment_status"}, %s, %s],
         "services": {"web": {"repository": "acme/web", %s}, "app": {"repository": "acme/app", "project": "SHOP"}},
         "incidents": {"labels": ["%s"]}, "issues": {"bugs": ["%s"]}, "teams": {"core": ["github:%s"]},
         "corrections": [{"incident": "P1", "caused_by": "%s", "why": "Logs"},
                         {"deployment": "%s", "failed": "true", "why": "A flag"}]}"""
        .formatted(
            pick("{\"by\": \"tag\"}", "{\"by\": \"tag\", \"repository\": \"acme/web\"}"),
            pick(
                "{\"by\": \"workflow\", \"name\": \"ship\"}",
                "{\"by\": \"workflow\", \"name\": \"ship\", \"job\": \"test\"}",
                "{\"by\": \"workflow\", \"name\": \"build\", \"repository\": \"acme/app\"}"),
            pick(
                "\"project\": \"SHOP\"",
                "\"project\": \"OPS\"",
                "\"deployed_from\": {\"repository\": \"acme/fleet\", \"path\": \"web\"}"),
            pick("incident", "urgent"),
            pick("question", "urgent"),
            pick(LOGINS),
            pick("d1", "v1.0.1", "2"),
            pick("d2", "v1.0.0", "5"));
  }

  ModelObject object() {
    return switch (random.nextInt(20)) {
      case 0, 1, 2, 3 -> run();
      case 4, 5, 6, 7 -> job();
      case 8 -> workflowTransition();
      case 9, 10 -> issue();
      case 11, 12 -> issueTransition();
      case 13 -> new Tag(from(pick("github", "git")), repoId(), tagName(), sha(), time());
      case 14 -> commit();
      case 15 -> repository();
      case 16 -> person();
      case 17 -> report();
      default -> incident();
    };
  }

  /**
   * Returns a random run. On GitLab, related runs share a commit, and each is the child of the
   * previous run.
   */
  private WorkflowRun run() {
    boolean isGitLab = random.nextBoolean();
    long runId = runId();
    boolean isChild = isGitLab && runId % 3 != 1 && random.nextInt(5) > 0;
    Instant start = time();
    return new WorkflowRun(
        from(isGitLab ? "gitlab" : "github"),
        ciRepoId(),
        runId,
        isGitLab ? 1 : 1 + random.nextInt(2),
        pick("ship", "build"),
        0,
        "",
        "push",
        "main",
        isGitLab ? "%040x".formatted((runId - 1) / 3 % 2) : sha(),
        "completed",
        conclusion(),
        start,
        start.plusSeconds(7_200),
        null,
        null,
        "",
        isChild ? runId - 1 : 0);
  }

  private WorkflowJob job() {
    boolean isGitLab = random.nextBoolean();
    long runId = runId();
    // Vary the quarter, because it is part of a job's row id.
    Instant start = time().minus(Duration.ofDays(100L * random.nextInt(2)));
    return new WorkflowJob(
        from(isGitLab ? "gitlab" : "github"),
        ciRepoId(),
        runId,
        isGitLab ? 1 : 1 + random.nextInt(2),
        jobId(runId),
        pick("test", "test", ODD_NAME),
        "completed",
        conclusion(),
        start.minusSeconds(30),
        start,
        start.plusSeconds(50),
        10L);
  }

  private WorkflowTransition workflowTransition() {
    long runId = runId();
    return random.nextBoolean()
        ? new WorkflowTransition(from("gitlab"), ciRepoId(), runId, 0, "failure", time(), 60L)
        : new WorkflowTransition(
            from("github"),
            ciRepoId(),
            runId,
            jobId(runId),
            pick(WorkflowTransition.WAITING, WorkflowTransition.QUEUED),
            time(),
            null);
  }

  private Issue issue() {
    long id = issueId();
    boolean isJira = random.nextBoolean();
    return new Issue(
        from(isJira ? "jira" : "github"),
        id,
        random.nextInt(4) == 0 ? repoId() : 1,
        (isJira ? "SHOP-" : "#") + Long.toUnsignedString(id),
        pick("Down", ODD_NAME),
        "",
        false,
        "",
        pick(STATUSES),
        pick("new", "done"),
        "",
        List.of(pick("incident", "question"), pick("urgent", "web", "app")),
        "",
        time(),
        null,
        null,
        "",
        random.nextInt(6) == 0,
        "",
        "",
        List.of(pick(SERVICES)),
        "",
        "",
        null);
  }

  /**
   * Returns a random transition. A few of them disagree with the others about a status's category.
   */
  private IssueTransition issueTransition() {
    String status = pick(STATUSES);
    String category = status.equals("1") ? "new" : "done";
    return new IssueTransition(
        from(pick("jira", "github")),
        repoId(),
        issueId(),
        time(),
        "status",
        pick(STATUSES),
        status,
        "",
        "",
        random.nextInt(12) == 0 ? pick("indeterminate", "") : category);
  }

  private Commit commit() {
    Instant at = time();
    return new Commit(
        from(pick("github", "git")),
        repoId(),
        sha(),
        1,
        "main",
        true,
        at,
        true,
        at,
        pick(LOGINS),
        false,
        "Change",
        List.of("web/a"),
        List.of(),
        Mentions.parse("SHOP-1\n\nCloses acme/app#2"));
  }

  private Repository repository() {
    return random.nextInt(4) == 0
        ? new Repository(from("jira"), repoId(), pick("SHOP", "OPS"), "")
        : new Repository(
            from(pick("github", "gitlab", "git")), repoId(), pick(REPOSITORIES), "main");
  }

  private ModelObject person() {
    String accountId = "u" + random.nextInt(3);
    return random.nextInt(3) == 0
        ? new TeamChange(from("github"), time(), 1, "ops", accountId, random.nextBoolean())
        : new Account(from("github"), accountId, pick(LOGINS), pick("human", "human", "bot"));
  }

  private DeploymentReport report() {
    return new DeploymentReport(
        from("api"),
        pick("d1", "d2", ODD_NAME),
        pick(SERVICES),
        random.nextBoolean() ? "" : pick(REPOSITORIES),
        sha(),
        "production",
        pick("success", "success", "void"),
        time(),
        "",
        "",
        Instant.EPOCH);
  }

  private ModelObject incident() {
    String id = pick("P1", "P2", "P3");
    Instant start = time();
    Instant end = start.plusSeconds(600);
    String service = pick(SERVICES);
    if (random.nextBoolean()) {
      return new ServiceAlert(
          from("alertmanager"),
          id,
          id,
          "",
          pick("critical", "Critical", "warning"),
          List.of("service=" + service),
          start,
          random.nextBoolean() ? end : null,
          "");
    }
    boolean isVoid = random.nextInt(4) == 0;
    return random.nextBoolean()
        ? new IncidentReport(from("api"), "r" + id, service, "", "", start, end, "", isVoid, "")
        : new Incident(
            from("pagerduty"), id, 1, service, "", "high", start, end, pick("", "P1", "P2"), "");
  }

  private Origin from(String source) {
    events++;
    return new Origin("acme", source, "e'" + events, events + random.nextInt(100));
  }

  private long repoId() {
    return pick(1L, 2L, HIGH_ID);
  }

  private long ciRepoId() {
    return pick(1L, 1L, HIGH_ID);
  }

  private long runId() {
    return random.nextInt(10) == 0 ? HIGH_ID : 1 + random.nextInt(9);
  }

  private long jobId(long runId) {
    return runId * 3 + random.nextInt(3);
  }

  private long issueId() {
    return random.nextInt(8) == 0 ? HIGH_ID : 1 + random.nextInt(6);
  }

  private String tagName() {
    return pick("v1.0.0", "v1.0.1", "v2.0.0", ODD_NAME);
  }

  private String sha() {
    return "%040x".formatted(random.nextInt(5));
  }

  private String conclusion() {
    return pick("success", "failure");
  }

  private Instant time() {
    return FactStoreFixture.TIME.plusSeconds(600L * random.nextInt(40));
  }

  @SafeVarargs
  private <T> T pick(T... values) {
    return values[random.nextInt(values.length)];
  }

  private String pick(List<String> values) {
    return values.get(random.nextInt(values.size()));
  }
}
