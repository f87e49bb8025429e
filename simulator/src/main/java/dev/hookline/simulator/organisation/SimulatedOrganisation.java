package dev.hookline.simulator.organisation;

import java.time.Instant;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * A simulated GitHub organisation with a Jira site, which creates users, teams, repositories and
 * projects. All ids come from counters, so the same calls always produce identical webhooks. Not
 * thread-safe.
 */
public final class SimulatedOrganisation {

  /** The start of the id range. Like GitHub's newer ids, it does not fit into 32 bits. */
  private static final long FIRST_ID = 5_000_000_000L;

  /** The largest id that may be passed to the constructor. */
  public static final long MAX_ID = 10_000_000;

  private static final long IDS_PER_ORGANISATION = 100_000_000L;

  final String name;
  final Json json;

  /** The account that appears as the sender of team and membership webhooks. */
  final User owner;

  /** The GitHub Actions bot, which creates the deployments. */
  final User actions;

  private final Consumer<Webhook> webhooks;
  private long lastId;
  private long lastSpareId;

  /**
   * Creates an organisation without people and repositories.
   *
   * @param name the organisation's login at GitHub
   * @param id a number from 0 to 10 million that selects the id range, so that the objects of
   *     different organisations never share an id
   * @param webhooks receives each webhook as it is generated
   */
  public SimulatedOrganisation(String name, long id, Consumer<Webhook> webhooks) {
    this.name = name;
    this.webhooks = webhooks;
    this.lastId = FIRST_ID + id * IDS_PER_ORGANISATION;
    this.lastSpareId = lastId + IDS_PER_ORGANISATION / 2;
    this.json = Json.of("login", name, "id", nextId());
    this.owner = user(name + "-owner");
    this.actions = bot("github-actions[bot]");
  }

  /**
   * Returns which organisation owns an object, such as a repository. The result is the id that was
   * passed to that organisation's constructor, not the one in its webhooks.
   */
  public static long ownerOf(long objectId) {
    return (objectId - FIRST_ID) / IDS_PER_ORGANISATION;
  }

  public User user(String login) {
    return new User(nextId(), login, false);
  }

  /** Adds a bot or an agent, such as {@code dependabot[bot]} or {@code Copilot}. */
  public User bot(String login) {
    return new User(nextId(), login, true);
  }

  /** Adds a team without members. */
  public Team team(String slug) {
    return new Team(this, slug);
  }

  /** Adds a repository whose default branch is {@code main}. */
  public SimulatedRepository repository(String repositoryName) {
    return repository(repositoryName, SimulatedRepository.MAIN);
  }

  public SimulatedRepository repository(String repositoryName, String defaultBranch) {
    return new SimulatedRepository(this, repositoryName, defaultBranch);
  }

  public JiraProject jiraProject(String key) {
    return new JiraProject(this, key);
  }

  /**
   * Advances the id counter. Two runs that skip different amounts can share the objects created so
   * far, but get different ids for the later ones.
   */
  public void skipIds(long count) {
    lastId += count;
  }

  /**
   * Runs an action whose new objects take their ids from a separate range, so that objects created
   * afterwards get the same ids as they would without the action.
   */
  public void withSpareIds(Runnable action) {
    long lastRegularId = lastId;
    lastId = lastSpareId;
    action.run();
    lastSpareId = lastId;
    lastId = lastRegularId;
  }

  long nextId() {
    return ++lastId;
  }

  String nextSha() {
    SplittableRandom random = new SplittableRandom(nextId());
    HexFormat hex = HexFormat.of();
    return hex.toHexDigits(random.nextLong())
        + hex.toHexDigits(random.nextLong())
        + hex.toHexDigits(random.nextInt());
  }

  void send(String source, String eventType, Instant at, Json body) {
    SplittableRandom random = new SplittableRandom(nextId());
    String deliveryId = new UUID(random.nextLong(), random.nextLong()).toString();
    webhooks.accept(new Webhook(source, eventType, deliveryId, at, body.bytes()));
  }
}
