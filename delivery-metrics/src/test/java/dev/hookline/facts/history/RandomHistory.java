package dev.hookline.facts.history;

import dev.hookline.facts.TestObjects.Delivery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Generates random work of a team in a real git repository, together with GitHub's webhooks and the
 * expected links.
 *
 * <p>The team merges, squashes and rebases pull requests, also from forks and in stacks. It commits
 * to the default branch, force-pushes topics, and deploys tags. It deploys hotfix branches that
 * start at the live commit, and gives old releases a second tag. The same seed gives the same
 * commits.
 *
 * <p>It never force-pushes or cherry-picks a branch that has another pull request, or that was
 * deployed. In those cases, webhooks would not show whether the copy has the same changes.
 */
public final class RandomHistory {

  /** The id of the repository, whose name is acme/shop. */
  public static final long REPO_ID = 4200;

  /** The default branch. */
  public static final String MAIN = "main";

  /** What a team deploys, besides hotfixes. */
  enum Team {
    /** Deploys commits that were the tip of the default branch, as a pipeline does. */
    TRUNK,
    /**
     * Deploys any commit of the default branch, and release branches. It cherry-picks to a release
     * branch, or merges one fix into both branches.
     */
    RELEASES
  }

  private final Team team;
  private final Random random;
  private final GitRepository git;
  private final GitHub github;
  private final Oracle oracle;
  private final List<Topic> open = new ArrayList<>();
  private final List<Topic> notInRelease = new ArrayList<>();
  private final List<RevCommit> deployable = new ArrayList<>();
  private Instant now = Instant.parse("2026-03-02T08:00:00Z");
  private String release = "";
  private RevCommit releaseStart;
  private long lastNumber;
  private int lastName;

  private RandomHistory(Repository repository, Team team, long seed) throws IOException {
    this.team = team;
    random = new Random(seed);
    git = new GitRepository(repository);
    github = new GitHub(git);
    oracle = new Oracle(git);
    releaseStart = write();
  }

  /**
   * Fills an empty repository, in memory or on disk.
   *
   * @param steps number of actions; about a fifth of them merge a pull request
   */
  public static RandomHistory generate(Repository repository, long seed, int steps)
      throws IOException {
    return generate(repository, Team.RELEASES, seed, steps);
  }

  static RandomHistory generate(Repository repository, Team team, long seed, int steps)
      throws IOException {
    RandomHistory history = new RandomHistory(repository, team, seed);
    RevCommit root = history.releaseStart;
    history.push(MAIN, root);
    history.deployable.add(root);
    history.cutRelease();
    history.deploy(root);
    for (int i = 0; i < steps; i++) {
      history.step();
    }
    return history;
  }

  /** Returns the webhooks, in the order in which they were sent. */
  public List<Delivery> deliveries() {
    return github.deliveries();
  }

  /**
   * Tells the oracle about open pull requests whose head has reached their base without a merge
   * event, for example through a later hotfix, and returns their numbers.
   */
  List<Long> noteUnreportedMerges() throws IOException {
    List<Long> numbers = new ArrayList<>();
    for (Topic topic : open) {
      if (git.contains(github.tip(topic.base), topic.head)) {
        oracle.merged(topic, topic.head);
        numbers.add(topic.number);
      }
    }
    return numbers;
  }

  Oracle oracle() {
    return oracle;
  }

  /** Returns all commits, also those of forks and those that a force push removed. */
  Collection<RevCommit> commits() {
    return git.commits().values();
  }

  /** Returns a commit and its ancestors. */
  List<RevCommit> ancestors(RevCommit commit) {
    try {
      return git.log(commit, List.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void step() throws IOException {
    tick();
    int dice = random.nextInt(100);
    if (dice < 16 || open.isEmpty()) {
      openTopic(MAIN, random.nextInt(5) == 0);
    } else if (dice < 22) {
      List<Topic> lower = openTopics(topic -> !topic.isFork && !topic.isHotfix);
      openTopic(lower.isEmpty() ? MAIN : any(lower).branch, false);
    } else if (dice < 32) {
      Topic topic = any(open);
      addCommits(topic);
      synchronize(topic);
    } else if (dice < 39) {
      rebase(any(open));
    } else if (dice < 44) {
      mergeBaseInto(any(open));
    } else if (dice < 68) {
      merge(any(open));
    } else if (dice < 73) {
      commitDirectly();
    } else if (dice < 76) {
      deployHotfix();
    } else if (dice < 77) {
      github.push("refs/tags/v0." + ++lastName, any(oracle.deployments()), now);
    } else if (dice < 85) {
      deploy(recentCommit());
    } else if (team == Team.RELEASES) {
      workOnRelease(dice);
    }
  }

  private void workOnRelease(int dice) throws IOException {
    if (dice < 91) {
      backport();
    } else if (dice < 93) {
      mergeIntoBothBranches();
    } else if (dice < 95) {
      cutRelease();
    } else {
      deploy(github.tip(release));
    }
  }

  /** Branches from the live commit, and deploys the branch. Its merge is a later step. */
  private void deployHotfix() throws IOException {
    RevCommit live = oracle.deployments().get(oracle.deployments().size() - 1);
    Topic topic = new Topic(++lastNumber, false, now.plusSeconds(3600), MAIN, live);
    topic.isHotfix = true;
    topic.carriesOthers = !git.contains(github.tip(MAIN), live);
    addCommits(topic);
    openPullRequest(topic);
    deploy(topic.head);
  }

  /** Merges one fix, cut from a common ancestor, into both main and the release branch. */
  private void mergeIntoBothBranches() throws IOException {
    boolean isFork = random.nextBoolean();
    Topic toMain = new Topic(++lastNumber, isFork, now.plusSeconds(3600), MAIN, releaseStart);
    addCommits(toMain);
    openPullRequest(toMain);
    Topic toRelease = new Topic(++lastNumber, isFork, tick(), release, toMain.head);
    toRelease.branch = toMain.branch;
    github.pullRequest("opened", toRelease, now);
    open.add(toRelease);
    for (Topic topic :
        random.nextBoolean() ? List.of(toMain, toRelease) : List.of(toRelease, toMain)) {
      tick();
      merge(topic);
    }
    notInRelease.remove(toMain);
  }

  private void openTopic(String base, boolean isFork) throws IOException {
    RevCommit start = base.equals(MAIN) ? recentCommit() : github.tip(base);
    Topic topic = new Topic(++lastNumber, isFork, now.plusSeconds(3600), base, start);
    addCommits(topic);
    openPullRequest(topic);
  }

  private void openPullRequest(Topic topic) throws IOException {
    if (!topic.isFork) {
      push(topic.branch, topic.head);
    }
    now = topic.createdAt;
    github.pullRequest("opened", topic, now);
    open.add(topic);
  }

  private void addCommits(Topic topic) throws IOException {
    for (int i = random.nextInt(3); i >= 0; i--) {
      topic.head = write(topic.head);
      topic.own.add(topic.head);
    }
  }

  private void rebase(Topic topic) throws IOException {
    if (topic.carriesOthers || topic.isHotfix) {
      return;
    }
    topic.head = github.tip(topic.base);
    for (int i = 0; i < topic.own.size(); i++) {
      topic.head = copy(topic.own.get(i), "", topic.head);
      topic.own.set(i, topic.head);
    }
    synchronize(topic);
  }

  private void mergeBaseInto(Topic topic) throws IOException {
    RevCommit base = github.tip(topic.base);
    if (!git.contains(topic.head, base)) {
      String message = "Merge branch '" + topic.base + "' into " + topic.branch;
      topic.head = git.commit(message, Set.of(), tick(), now, topic.head, base);
      synchronize(topic);
    }
  }

  private void merge(Topic topic) throws IOException {
    RevCommit merge = land(topic);
    topic.mergeCommit = merge;
    open.remove(topic);
    oracle.merged(topic, merge);
    github.pullRequest("closed", topic, now);
    push(topic.base, merge);
    if (topic.base.equals(MAIN)) {
      deployable.add(merge);
      if (!topic.carriesOthers) {
        notInRelease.add(topic);
      }
    }
    for (Topic lower : openTopics(other -> other.branch.equals(topic.base))) {
      lower.head = merge;
      lower.carriesOthers = true;
      github.pullRequest("synchronize", lower, now);
    }
    if (!topic.isFork && openTopics(other -> other.branch.equals(topic.branch)).isEmpty()) {
      github.push("refs/heads/" + topic.branch, null, tick());
    }
    for (Topic upper : openTopics(other -> other.base.equals(topic.branch))) {
      upper.base = topic.base;
      github.pullRequest("edited", upper, now);
      if (merge.getParentCount() == 1) {
        rebase(upper);
      }
    }
  }

  /** Makes the commits of one of GitHub's three merge methods, and returns the last. */
  private RevCommit land(Topic topic) throws IOException {
    RevCommit tip = github.tip(topic.base);
    // A later hotfix may have brought its commits already. Then a rebase would have nothing to
    // copy.
    boolean hasNewWork =
        git.log(topic.head, List.of(tip)).stream().anyMatch(commit -> commit.getParentCount() == 1);
    switch (hasNewWork ? random.nextInt(3) : 0) {
      case 0 -> {
        String message = "Merge pull request #" + topic.number + " from acme/" + topic.branch;
        topic.landed.add(git.commit(message, Set.of(), now, now, tip, topic.head));
      }
      case 1 -> {
        String message = topic.title() + " (#" + topic.number + ")";
        topic.landed.add(git.commit(message, git.files(topic.head), now, now, tip));
      }
      default -> {
        topic.isRebasedOnMerge = true;
        for (RevCommit commit : git.log(topic.head, List.of(tip))) {
          if (commit.getParentCount() == 1) {
            tip = copy(commit, "", tip);
            topic.landed.add(tip);
          }
        }
      }
    }
    return topic.landed.get(topic.landed.size() - 1);
  }

  private void commitDirectly() throws IOException {
    RevCommit tip = github.tip(MAIN);
    for (int i = random.nextInt(3); i >= 0; i--) {
      tip = write(tip);
      if (i == 0 || team == Team.RELEASES) {
        deployable.add(tip);
      }
    }
    push(MAIN, tip);
  }

  /** Cherry-picks one of the latest pull requests, directly or by a pull request of its own. */
  private void backport() throws IOException {
    if (notInRelease.isEmpty()) {
      return;
    }
    Topic original = recent(notInRelease);
    notInRelease.remove(original);
    List<RevCommit> picks = new ArrayList<>();
    RevCommit tip = github.tip(release);
    for (RevCommit commit : original.landed) {
      boolean plain = commit.getShortMessage().endsWith(")") && random.nextBoolean();
      tip = copy(commit, plain ? "" : "\n\n(cherry picked from commit " + commit.name() + ")", tip);
      picks.add(tip);
    }
    oracle.picked(original, tip);
    if (random.nextBoolean()) {
      push(release, tip);
    } else {
      Topic topic = new Topic(++lastNumber, false, now.plusSeconds(60), release, tip);
      topic.own.addAll(picks);
      openPullRequest(topic);
    }
  }

  private void cutRelease() throws IOException {
    release = "release-" + ++lastName;
    notInRelease.clear();
    releaseStart = github.tip(MAIN);
    push(release, releaseStart);
  }

  private void deploy(RevCommit commit) throws IOException {
    long id = oracle.deployed(commit);
    github.push("refs/tags/v" + id, commit, now);
    github.deployment(id, "v" + id, commit, tick(), tick());
  }

  private void synchronize(Topic topic) throws IOException {
    if (!topic.isFork) {
      push(topic.branch, topic.head);
    }
    github.pullRequest("synchronize", topic, now);
  }

  private void push(String branch, RevCommit commit) throws IOException {
    github.push("refs/heads/" + branch, commit, now);
  }

  private RevCommit write(RevCommit... parents) throws IOException {
    String file = "file-" + ++lastName;
    return git.commit("Add " + file, Set.of(file), tick(), now, parents);
  }

  private RevCommit copy(RevCommit commit, String trailer, RevCommit onto) throws IOException {
    Instant authored = commit.getAuthorIdent().getWhenAsInstant();
    RevCommit copy =
        git.commit(commit.getFullMessage() + trailer, git.added(commit), authored, tick(), onto);
    oracle.copied(commit, copy);
    return copy;
  }

  private Instant tick() {
    now = now.plusSeconds(1 + random.nextInt(300));
    return now;
  }

  private List<Topic> openTopics(Predicate<Topic> filter) {
    return open.stream().filter(filter).toList();
  }

  private RevCommit recentCommit() {
    return recent(deployable);
  }

  private <T> T recent(List<T> list) {
    return any(list.subList(Math.max(0, list.size() - 3), list.size()));
  }

  private <T> T any(List<T> list) {
    return list.get(random.nextInt(list.size()));
  }
}
