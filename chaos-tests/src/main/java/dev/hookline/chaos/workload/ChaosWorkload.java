package dev.hookline.chaos.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.clients.gateway.Request;
import dev.hookline.contract.ContentHash;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.InvalidRequest;
import dev.hookline.standalone.traffic.ScheduledDelivery;
import dev.hookline.standalone.traffic.ScheduledDelivery.Repeat;
import dev.hookline.standalone.traffic.ScheduledDelivery.Start;
import dev.hookline.standalone.traffic.Sender;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/**
 * Generates deliveries with their expected results. The same random seed gives the same deliveries,
 * except for their timestamps, which come from the clock. Not thread-safe.
 *
 * <p>Some deliveries are also sent to another organisation, with the same id and bytes. They must
 * count as two events.
 */
public final class ChaosWorkload implements Supplier<ScheduledDelivery> {

  /** The organisations that receive deliveries. */
  public static final List<String> ORGS = List.of("acme", "globex", "initech");

  /** The source whose deliveries the {@link Sender} joins into batches. */
  public static final String BATCH_SOURCE = "custom-backend";

  /** The sources for which each organisation needs a secret. */
  public static final List<String> SOURCES =
      List.of(
          "github", "jira", "pagerduty", "alertmanager", "api", "custom-circleci", BATCH_SOURCE);

  private static final String JSON = "application/json";
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final String FIRST_HOOK = "424242";
  private static final String SECOND_HOOK = "515151";
  private static final int MAX_PENDING_COLLISIONS = 16;
  private static final Duration MAX_DELAY = Duration.ofSeconds(8);

  /**
   * The sequence number of the only oversized delivery. There is just one, because sending it costs
   * a second of CPU.
   */
  private static final int TOO_LARGE_NUMBER = 100;

  /** The percentage of deliveries whose first attempt is made only after the last fault. */
  private static final int DEFERRED_PERCENT = 2;

  /**
   * The percentage of deliveries that are sent in batches. Out of every 100 deliveries, this many
   * in a row are batched, all for the same organisation.
   */
  private static final int BATCHED_PERCENT = 15;

  private static final long MAX_SEEDS = 1_000_000;
  private static final long IDS_PER_SEED = 10_000_000;

  private final ObjectMapper mapper = new ObjectMapper();
  private final long seed;
  private final BinaryOperator<String> secrets;
  private final RandomGenerator random;
  private final EventTimeGenerator times;
  private final GitHubEvents github;
  private final JiraEvents jira;
  private final Deque<IdCollision> collisions = new ArrayDeque<>();
  private int count;

  private record IdCollision(
      int due, String org, String id, String contentType, ExpectedEvent event) {}

  /**
   * Creates a workload. Workloads with different random seeds have no event id in common.
   *
   * @param secrets maps organisation and source to the webhook's secret
   */
  public ChaosWorkload(long seed, Clock clock, BinaryOperator<String> secrets) {
    this.seed = seed;
    this.secrets = secrets;
    this.random = RandomGeneratorFactory.of("L64X128MixRandom").create(seed);
    this.times = new EventTimeGenerator(random, clock);
    SimulatedBodies bodies = new SimulatedBodies(random);
    this.github = new GitHubEvents(random, times, bodies);
    this.jira = new JiraEvents(random, times, bodies);
    // All seeds share the people and repositories, but no other object.
    bodies.organisation().skipIds(Math.floorMod(seed, MAX_SEEDS) * IDS_PER_SEED);
  }

  @Override
  public ScheduledDelivery get() {
    int number = count++;
    IdCollision collision = collisions.peek();
    if (collision != null && collision.due <= number && number != TOO_LARGE_NUMBER) {
      collisions.remove();
      return validDelivery(collision.org, collision.id, collision.contentType, collision.event);
    }
    String id = new UUID(seed, number).toString();
    if (number % 100 > 0 && number % 100 <= BATCHED_PERCENT) {
      String batchOrg = ORGS.get(number / 100 % ORGS.size());
      return validDelivery(batchOrg, id, Sender.NDJSON, payment(batchOrg, id));
    }
    int org = random.nextInt(ORGS.size());
    int draw = random.nextInt(100);
    if (draw < 3 || number == TOO_LARGE_NUMBER) {
      return invalidDelivery(number, ORGS.get(org), id);
    }
    ExpectedEvent event = nextEvent(draw, id);
    String contentType = event.source().equals("github") && random.nextInt(10) == 0 ? FORM : JSON;
    if (random.nextInt(20) == 0 && collisions.size() < MAX_PENDING_COLLISIONS) {
      String otherOrg = ORGS.get((org + 1 + random.nextInt(ORGS.size() - 1)) % ORGS.size());
      collisions.add(
          new IdCollision(number + 1 + random.nextInt(8), otherOrg, id, contentType, event));
    }
    return validDelivery(ORGS.get(org), id, contentType, event);
  }

  /** Generates an event whose kind is selected by {@code draw}, a random number from 3 to 99. */
  private ExpectedEvent nextEvent(int draw, String id) {
    if (draw < 5) {
      return random.nextInt(4) == 0 ? jira.unreadable(id) : github.unreadable(id);
    } else if (draw < 8) {
      return incident(id);
    } else if (draw < 28) {
      return jira.next(id);
    } else if (draw < 38) {
      return github.objectEvent(id);
    } else if (draw >= 94) {
      return report(draw < 97 ? "deployment" : "incident", id);
    } else if (draw >= 90) {
      return alert(id);
    } else if (draw >= 86) {
      return customEvent(id);
    }
    return draw < 47 ? github.uncounted(id) : github.counted(id);
  }

  /** Generates an event for one of ten PagerDuty incidents. */
  private ExpectedEvent incident(String id) {
    long time = times.next();
    String status = random.nextBoolean() ? "triggered" : "resolved";
    int number = 1 + random.nextInt(10);
    ObjectNode body = mapper.createObjectNode();
    body.putObject("event")
        .put("id", id)
        .put("event_type", "incident." + status)
        .put("occurred_at", Instant.ofEpochMilli(time).toString())
        .putObject("data")
        .put("id", "Q" + number)
        .put("number", number)
        .put("created_at", Instant.ofEpochMilli(time).toString())
        .put("status", status);
    return ExpectedEvent.row("pagerduty", "incident." + status, body, time);
  }

  /** Generates an event of a custom source. One in ten has no time. */
  private ExpectedEvent customEvent(String id) {
    long time = random.nextInt(10) == 0 ? 0 : times.next();
    ObjectNode body = mapper.createObjectNode().put("id", id).put("type", "job-completed");
    body.put("happened_at", time == 0 ? null : Instant.ofEpochMilli(time).toString());
    return ExpectedEvent.row("custom-circleci", "job-completed", body, time);
  }

  /** Generates a payment event, which is sent as an element of a batch. One in ten has no time. */
  private ExpectedEvent payment(String org, String id) {
    long time = random.nextInt(10) == 0 ? 0 : times.next();
    ObjectNode body = mapper.createObjectNode().put("id", id).put("type", "paid");
    body.put("time", time == 0 ? null : Instant.ofEpochMilli(time).toString());
    body.put("note", RandomText.any(random));
    body.put("account", account(org + ":" + BATCH_SOURCE + ":" + id));
    body.put("cents", cents(org + ":" + BATCH_SOURCE + ":" + id));
    return ExpectedEvent.row(BATCH_SOURCE, "paid", body, time);
  }

  /** Returns the account of a payment event, which is derived from the event's identity. */
  public static int account(String identity) {
    return Math.floorMod(identity.hashCode(), 7);
  }

  /** Returns the amount of a payment event, which is derived from the event's identity. */
  public static int cents(String identity) {
    return identity.hashCode();
  }

  /**
   * Generates an Alertmanager notification that resolves an alert. The alert has one of ten
   * fingerprints, and started at the beginning of the hour in which it is resolved.
   */
  private ExpectedEvent alert(String id) {
    Instant end = Instant.ofEpochMilli(times.next());
    Instant start = end.truncatedTo(ChronoUnit.HOURS);
    ObjectNode body = mapper.createObjectNode().put("status", "resolved").put("groupKey", id);
    body.putArray("alerts")
        .addObject()
        .put("status", "resolved")
        .put("fingerprint", "F" + random.nextInt(10))
        .put("startsAt", start.toString())
        .put("endsAt", end.toString())
        .putObject("labels")
        .put("service", "orders")
        .put("severity", "critical");
    return ExpectedEvent.row("alertmanager", "resolved", body, end.toEpochMilli());
  }

  /**
   * Generates a deployment or incident report with one of ten ids. Its time is moved into the past,
   * because Hookline's {@code api} source rejects future times.
   */
  private ExpectedEvent report(String type, String id) {
    long time = times.next() - Duration.ofDays(4).toMillis();
    ObjectNode body =
        mapper
            .createObjectNode()
            .put("id", "R" + random.nextInt(10))
            .put("service", "orders")
            .put(
                type.equals("incident") ? "opened_at" : "at", Instant.ofEpochMilli(time).toString())
            .put("url", "https://ci.example.org/" + id);
    if (random.nextInt(10) == 0) {
      body.put("status", "void");
    }
    return ExpectedEvent.row("api", type, body, time);
  }

  private ScheduledDelivery invalidDelivery(int number, String org, String id) {
    ExpectedEvent event = random.nextBoolean() ? jira.next(id) : github.ping(id);
    List<InvalidRequest> invalidRequests = new ArrayList<>(InvalidRequest.of(event.source()));
    invalidRequests.remove(InvalidRequest.TOO_LARGE);
    InvalidRequest invalid =
        number == TOO_LARGE_NUMBER
            ? InvalidRequest.TOO_LARGE
            : invalidRequests.get(random.nextInt(invalidRequests.size()));
    String urlOrg = invalid == InvalidRequest.UNKNOWN_ORGANISATION ? InvalidRequest.NOBODY : org;
    OutgoingDelivery valid = delivery(urlOrg, id, JSON, event, json(event.body()));
    String secret = secrets.apply(org, event.source());
    Request request = invalid.in(valid.request(secret), secret);
    return ScheduledDelivery.now(
        DeliverySpec.of(valid, Expectation.REFUSED), request, Repeat.NEVER);
  }

  private ScheduledDelivery validDelivery(
      String org, String id, String contentType, ExpectedEvent event) {
    byte[] json = json(event.body());
    byte[] body =
        contentType.equals(FORM)
            ? ("payload=" + URLEncoder.encode(new String(json, UTF_8), UTF_8)).getBytes(UTF_8)
            : json;
    boolean isJira = event.source().equals("jira");
    // Jira Data Center sends no delivery id.
    boolean withoutId = isJira && id.hashCode() % 8 == 0;
    Request request =
        delivery(org, withoutId ? "" : id, contentType, event, body)
            .request(secrets.apply(org, event.source()));
    boolean byContent = List.of("jira", "api", "alertmanager").contains(event.source());
    String typeAndBody = event.eventType() + "\0" + new String(body, UTF_8);
    String eventId = byContent ? ContentHash.of(typeAndBody.getBytes(UTF_8)) : id;
    DeliverySpec spec =
        new DeliverySpec(
            org + ":" + event.source() + ":" + eventId,
            org,
            event.source(),
            event.eventType(),
            ContentHash.of(body),
            ContentHash.of(json),
            body.length,
            event.timeMillis(),
            event.expectation(),
            event.person(),
            event.contributions());
    return withTiming(spec, request);
  }

  private ScheduledDelivery withTiming(DeliverySpec spec, Request request) {
    int delayDraw = random.nextInt(100);
    Duration maxDelay = delayDraw < 94 ? MAX_DELAY.dividedBy(8) : MAX_DELAY;
    Duration delay = delayDraw < 75 ? Duration.ZERO : times.between(Duration.ZERO, maxDelay);
    int repeatDraw = random.nextInt(100);
    Repeat repeat = repeat(repeatDraw);
    Duration pause =
        repeatDraw < 6 ? Duration.ZERO : times.between(MAX_DELAY.dividedBy(16), MAX_DELAY);
    boolean otherHook = random.nextInt(3) == 0;
    return new ScheduledDelivery(
        spec,
        request,
        delayDraw < DEFERRED_PERCENT ? Start.AT_END : Start.NOW,
        delay,
        otherHook ? fromSecondHook(spec, request) : request,
        repeat,
        pause);
  }

  /**
   * Selects when, if at all, a delivery is repeated. {@code draw} is a random number from 0 to 99.
   */
  private static Repeat repeat(int draw) {
    if (draw < 3) {
      return Repeat.AT_ONCE;
    } else if (draw < 9) {
      return Repeat.AFTER_RESPONSE;
    }
    return draw < 13 ? Repeat.AT_END : Repeat.NEVER;
  }

  /**
   * Returns the request as it would arrive through a second webhook that reports the same event. A
   * GitHub request keeps its delivery id, and a request of any other source gets a new one.
   */
  private static Request fromSecondHook(DeliverySpec spec, Request request) {
    return switch (spec.source()) {
      case "github" -> request.with("X-GitHub-Hook-ID", SECOND_HOOK);
      case "jira" -> request.with("X-Atlassian-Webhook-Identifier", "second-" + spec.bodyHash());
      case "api", "alertmanager" -> request.with("X-Request-Id", "second-" + spec.bodyHash());
      default -> request.with("X-Webhook-Id", "second-" + spec.bodyHash());
    };
  }

  private static OutgoingDelivery delivery(
      String org, String id, String contentType, ExpectedEvent event, byte[] body) {
    String hook = event.source().equals("github") ? FIRST_HOOK : "";
    return new OutgoingDelivery(
        event.source(), org, event.eventType(), id, hook, contentType, body);
  }

  private byte[] json(ObjectNode body) {
    try {
      return mapper.writeValueAsBytes(body);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
