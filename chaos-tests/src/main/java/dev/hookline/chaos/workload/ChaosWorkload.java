package dev.hookline.chaos.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.clients.gateway.Request;
import dev.hookline.simulator.traffic.Flaw;
import dev.hookline.simulator.traffic.Intent;
import dev.hookline.simulator.traffic.Intent.Fate;
import dev.hookline.simulator.traffic.Shipment;
import dev.hookline.simulator.traffic.Shipment.Repeat;
import dev.hookline.simulator.traffic.Shipment.Start;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/**
 * Makes a schedule's deliveries, each with what it means. The seed decides all but the times, which
 * follow the clock. Not thread-safe.
 *
 * <p>Some deliveries have a twin: the same event id and the same bytes, sent to another
 * organisation. Twins are two events.
 */
public final class ChaosWorkload implements Supplier<Shipment> {

  /** The organisations that it sends to. */
  public static final List<String> ORGS = List.of("acme", "globex", "initech");

  private static final String JSON = "application/json";
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String FIRST_HOOK = "424242";
  private static final String SECOND_HOOK = "515151";
  private static final int MOST_TWINS_WAITING = 16;
  private static final Duration LONGEST_DELAY = Duration.ofSeconds(8);

  /**
   * The only delivery that is over the limit. It costs one of the machine's cores a second, so
   * chance must not leave it out or make it two.
   */
  static final int TOO_LARGE_ONE = 100;

  /** Sent for the first time when all faults are over. */
  private static final int KEPT_OF_A_HUNDRED = 2;

  private final ObjectMapper mapper = new ObjectMapper();
  private final long seed;
  private final BinaryOperator<String> secrets;
  private final RandomGenerator random;
  private final Moments moments;
  private final GitHubBodies github;
  private final JiraBodies jira;
  private final Deque<Twin> twins = new ArrayDeque<>();
  private int made;

  private record Twin(int due, String org, String id, boolean form, Meant meant) {}

  /**
   * A workload.
   *
   * @param seed no two seeds share an identity
   * @param clock decides the times in the bodies
   * @param secrets organisation and source to the hook's secret
   */
  public ChaosWorkload(long seed, Clock clock, BinaryOperator<String> secrets) {
    this.seed = seed;
    this.secrets = secrets;
    this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    this.moments = new Moments(random, clock);
    this.github = new GitHubBodies(random, moments);
    this.jira = new JiraBodies(random, moments);
  }

  /** The next delivery. */
  @Override
  public Shipment get() {
    int number = made++;
    Twin twin = twins.peek();
    if (twin != null && twin.due <= number && number != TOO_LARGE_ONE) {
      twins.remove();
      return ship(twin.org, twin.id, twin.form, twin.meant);
    }
    String id = new UUID(seed, number).toString();
    int org = random.nextInt(ORGS.size());
    int kind = random.nextInt(100);
    if (kind < 3 || number == TOO_LARGE_ONE) {
      return refused(number, ORGS.get(org), id);
    }
    Meant meant = meant(kind, id);
    boolean form = meant.source().equals("github") && random.nextInt(10) == 0;
    if (random.nextInt(20) == 0 && twins.size() < MOST_TWINS_WAITING) {
      String other = ORGS.get((org + 1 + random.nextInt(ORGS.size() - 1)) % ORGS.size());
      twins.add(new Twin(number + 1 + random.nextInt(8), other, id, form, meant));
    }
    return ship(ORGS.get(org), id, form, meant);
  }

  private Meant meant(int kind, String id) {
    if (kind < 5) {
      return random.nextInt(4) == 0 ? jira.unreadable(id) : github.unreadable(id);
    } else if (kind < 8) {
      return incident(id);
    } else if (kind < 28) {
      return jira.next(id);
    } else if (kind < 38) {
      return github.ofObject(id);
    }
    return kind < 47 ? github.uncounted(id) : github.counted(id);
  }

  /** An event about one of a few incidents at PagerDuty. */
  private Meant incident(String id) {
    long time = moments.next();
    String status = random.nextBoolean() ? "triggered" : "resolved";
    ObjectNode body = mapper.createObjectNode();
    body.putObject("event")
        .put("id", id)
        .put("event_type", "incident." + status)
        .put("occurred_at", Instant.ofEpochMilli(time).toString())
        .putObject("data")
        .put("number", 1 + random.nextInt(10))
        .put("status", status);
    return Meant.row("pagerduty", "incident." + status, body, time);
  }

  private Shipment refused(int number, String org, String id) {
    Meant meant = random.nextBoolean() ? jira.uncounted(id) : github.ping(id);
    List<Flaw> flaws = new ArrayList<>(Flaw.of(meant.source()));
    flaws.remove(Flaw.TOO_LARGE);
    Flaw flaw = number == TOO_LARGE_ONE ? Flaw.TOO_LARGE : flaws.get(random.nextInt(flaws.size()));
    String named = flaw == Flaw.UNKNOWN_ORGANISATION ? Flaw.NOBODY : org;
    OutgoingDelivery good = delivery(named, id, JSON, meant, json(meant.body()));
    String secret = secrets.apply(org, meant.source());
    Request bad = flaw.in(good.request(secret), secret);
    return Shipment.now(Intent.of(good, Fate.REFUSED), bad, Repeat.NEVER);
  }

  private Shipment ship(String org, String id, boolean form, Meant meant) {
    byte[] json = json(meant.body());
    byte[] body =
        form
            ? ("payload=" + URLEncoder.encode(new String(json, UTF_8), UTF_8)).getBytes(UTF_8)
            : json;
    // Old Jira servers send no id. The event then has the hash of its type and body.
    boolean nameless = meant.source().equals("jira") && id.hashCode() % 8 == 0;
    Request request =
        delivery(org, nameless ? "" : id, form ? FORM : JSON, meant, body)
            .request(secrets.apply(org, meant.source()));
    String eventId = nameless ? sha256((meant.eventType() + "\0").getBytes(UTF_8), body) : id;
    Intent intent =
        new Intent(
            org + ":" + meant.source() + ":" + eventId,
            org,
            meant.source(),
            meant.eventType(),
            sha256(body),
            sha256(json),
            body.length,
            meant.timeMillis(),
            meant.fate(),
            meant.person(),
            meant.contributions());
    return planned(intent, request);
  }

  private Shipment planned(Intent intent, Request request) {
    int when = random.nextInt(100);
    Duration delay =
        when < 75
            ? Duration.ZERO
            : moments.between(
                Duration.ZERO, when < 94 ? LONGEST_DELAY.dividedBy(8) : LONGEST_DELAY);
    int again = random.nextInt(100);
    Repeat repeat =
        again < 3
            ? Repeat.AT_ONCE
            : again < 9 ? Repeat.AFTER_THE_ANSWER : again < 13 ? Repeat.AT_THE_END : Repeat.NEVER;
    Duration pause =
        again < 6 ? Duration.ZERO : moments.between(LONGEST_DELAY.dividedBy(16), LONGEST_DELAY);
    boolean otherHook = random.nextInt(3) == 0 && intent.source().equals("github");
    return new Shipment(
        intent,
        request,
        when < KEPT_OF_A_HUNDRED ? Start.AT_THE_END : Start.NOW,
        delay,
        otherHook ? request.with("X-GitHub-Hook-ID", SECOND_HOOK) : request,
        repeat,
        pause);
  }

  private static OutgoingDelivery delivery(
      String org, String id, String contentType, Meant meant, byte[] body) {
    String hook = meant.source().equals("github") ? FIRST_HOOK : "";
    return new OutgoingDelivery(
        meant.source(), org, meant.eventType(), id, hook, contentType, body);
  }

  private byte[] json(ObjectNode body) {
    try {
      return mapper.writeValueAsBytes(body);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String sha256(byte[]... parts) {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      for (byte[] part : parts) {
        digest.update(part);
      }
      return HexFormat.of().formatHex(digest.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }
}
