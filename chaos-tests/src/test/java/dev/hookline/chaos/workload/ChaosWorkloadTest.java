package dev.hookline.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.EventIdentity;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.provider.Bodies;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.ScheduledDelivery;
import dev.hookline.standalone.traffic.ScheduledDelivery.Repeat;
import dev.hookline.standalone.traffic.ScheduledDelivery.Start;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("bulk")
class ChaosWorkloadTest {

  private static final Instant NOW = Instant.parse("2026-03-02T10:30:00.123Z");
  private static final long HOUR = 3_600_000;
  private static final long DAY = 24 * HOUR;
  private static final Clock CLOCK = Clock.fixed(NOW, ZoneOffset.UTC);

  private static final List<ScheduledDelivery> DELIVERIES = generate(7, CLOCK, 3_600);

  private static List<ScheduledDelivery> generate(long seed, Clock clock, int number) {
    ChaosWorkload workload = new ChaosWorkload(seed, clock, (org, source) -> "secret");
    return Stream.generate(workload).limit(number).toList();
  }

  private static List<DeliverySpec> specs(int number) {
    return DELIVERIES.subList(0, number).stream().map(ScheduledDelivery::spec).toList();
  }

  /**
   * Returns the timing of the deliveries before the one that is too large, which is slow to sign.
   */
  private static List<List<Object>> plans(Clock clock) {
    return generate(7, clock, ChaosWorkload.TOO_LARGE_NUMBER).stream()
        .map(each -> List.<Object>of(each.start(), each.delay(), each.repeat(), each.pause()))
        .toList();
  }

  @Test
  void theSameSeedMakesTheSameDeliveries() {
    assertThat(generate(7, CLOCK, 200)).extracting(ScheduledDelivery::spec).isEqualTo(specs(200));
    assertThat(plans(CLOCK)).isEqualTo(plans(CLOCK));
  }

  /**
   * The clock decides whether a time falls on a whole second, which changes its format but must not
   * change the random numbers.
   */
  @Test
  void anotherClockChangesNoPlan() {
    List<List<Object>> plans = plans(CLOCK);
    for (int i = 1; i <= 25; i++) {
      Clock later = Clock.fixed(NOW.plusMillis(i * 36_889L), ZoneOffset.UTC);
      assertThat(plans(later)).as("at %s", later.instant()).isEqualTo(plans);
    }
  }

  /**
   * A missing object type would fail NotVacuous. ClusterIT and EveryFaultIT send at least 300
   * deliveries with these seeds.
   */
  @ParameterizedTest
  @ValueSource(longs = {2, 20_268})
  void theDeliveriesGiveEveryTypeOfObject(long seed) {
    Set<ObjectType> types = new HashSet<>();
    for (ScheduledDelivery delivery : generate(seed, CLOCK, 250)) {
      DeliverySpec spec = delivery.spec();
      if (spec.expectation() == Expectation.ROW && spec.bodyHash().equals(spec.payloadHash())) {
        EventIdentity identity = EventIdentity.parse(spec.identity());
        Bodies.normalize(identity, spec.eventType(), delivery.request().body(), NOW)
            .objects()
            .forEach(object -> types.add(ObjectTypes.of(object)));
      }
    }
    assertThat(types).containsAll(ObjectTypes.all());
  }

  @Test
  void noTwoDeliveriesOfAnySeedsShareAnIdentity() {
    Set<String> seen = new TreeSet<>();
    for (long seed = -1; seed < 2; seed++) {
      for (ScheduledDelivery each : generate(seed, CLOCK, 600)) {
        assertThat(seen.add(each.spec().identity())).as(each.spec().identity()).isTrue();
      }
    }
  }

  @Test
  void threeMinutesCoverEveryDocumentedMetricAndOutcome() throws IOException {
    List<DeliverySpec> specs = specs(3_600);
    Set<String> metrics =
        specs.stream()
            .flatMap(spec -> spec.contributions().keySet().stream())
            .collect(Collectors.toCollection(TreeSet::new));
    assertThat(metrics).isEqualTo(documentedMetrics());
    assertThat(specs).extracting(DeliverySpec::expectation).contains(Expectation.values());
    assertThat(specs).extracting(DeliverySpec::source).contains("github", "jira");
    assertThat(specs).extracting(DeliverySpec::org).contains("acme", "globex", "initech", "nobody");
    assertThat(specs)
        .as("an event without a person has no contributions")
        .filteredOn(spec -> spec.person().isEmpty())
        .allSatisfy(spec -> assertThat(spec.contributions()).isEmpty())
        .hasSizeGreaterThan(300);
    assertThat(specs)
        .filteredOn(spec -> spec.expectation() != Expectation.ROW)
        .allSatisfy(spec -> assertThat(spec.contributions()).isEmpty());
  }

  private static Set<String> documentedMetrics() throws IOException {
    String page = Files.readString(root().resolve("docs/reference/events.md"));
    Matcher line =
        Pattern.compile("(?m)^\\| `([a-z_]+)` \\| .* \\| .* \\| .* \\|$")
            .matcher(
                page.substring(page.indexOf("## The metrics"), page.indexOf("## Who is credited")));
    return line.results().map(each -> each.group(1)).collect(Collectors.toCollection(TreeSet::new));
  }

  private static Path root() {
    return Checkout.root();
  }

  @Test
  void timesAreRecentAtAnHoursEdgeSomeDaysBackLateAndFromTheFuture() {
    long now = NOW.toEpochMilli();
    List<Long> ages =
        specs(2_000).stream()
            .map(DeliverySpec::payloadTimeMillis)
            .filter(time -> time > 0)
            .map(time -> now - time)
            .toList();
    assertThat(ages).filteredOn(age -> age >= 0 && age < 4 * HOUR).hasSizeGreaterThan(700);
    assertThat(ages).filteredOn(age -> age > DAY && age < 3 * DAY).hasSizeGreaterThan(50);
    assertThat(ages).filteredOn(age -> age > 5 * DAY && age < 11 * DAY).hasSizeGreaterThan(50);
    assertThat(ages).filteredOn(age -> age < -2 * DAY).isNotEmpty();
    for (long past : new long[] {HOUR - 1, 0, 1}) {
      assertThat(ages)
          .as("events %s ms past a full hour", past)
          .filteredOn(age -> Math.floorMod(now - age, HOUR) == past)
          .hasSizeGreaterThan(10);
    }
  }

  @Test
  void eventsFromTheFarFutureCreditNobody() {
    assertThat(specs(2_000))
        .filteredOn(spec -> spec.payloadTimeMillis() > NOW.toEpochMilli() + DAY)
        .isNotEmpty()
        .allSatisfy(spec -> assertThat(spec.contributions()).isEmpty());
  }

  @Test
  void idCollisionsShareIdAndBytesAcrossOrganisations() {
    Map<String, List<DeliverySpec>> byEventId = new HashMap<>();
    for (DeliverySpec spec : specs(600)) {
      String eventId = spec.identity().split(":", 3)[2];
      byEventId.computeIfAbsent(eventId, any -> new ArrayList<>()).add(spec);
    }
    assertThat(byEventId.values())
        .filteredOn(same -> same.size() > 1)
        .hasSizeGreaterThan(10)
        .allSatisfy(
            same -> {
              assertThat(same).hasSize(2);
              assertThat(same.get(0).org()).isNotEqualTo(same.get(1).org());
              assertThat(same.get(0).bodyHash()).isEqualTo(same.get(1).bodyHash());
            });
  }

  @Test
  void coversEveryKindOfDuplicateAndASecondHook() {
    List<ScheduledDelivery> scheduledDeliveries = DELIVERIES.subList(0, 600);
    assertThat(scheduledDeliveries).extracting(ScheduledDelivery::repeat).contains(Repeat.values());
    assertThat(DELIVERIES)
        .filteredOn(each -> each.repeat() != Repeat.NEVER)
        .filteredOn(each -> !each.repeated().headers().equals(each.request().headers()))
        .extracting(each -> each.spec().source())
        .contains("github", "jira", "pagerduty");
    assertThat(scheduledDeliveries).extracting(ScheduledDelivery::delay).anyMatch(Duration::isZero);
    assertThat(scheduledDeliveries)
        .extracting(ScheduledDelivery::delay)
        .anyMatch(delay -> delay.toSeconds() >= 5);
  }

  @Test
  void eachSeedDefersAFewDeliveriesAndHasOneThatIsTooLarge() {
    for (long seed = 0; seed < 3; seed++) {
      List<ScheduledDelivery> scheduledDeliveries = generate(seed, CLOCK, 600);
      assertThat(scheduledDeliveries)
          .filteredOn(each -> each.start() == Start.AT_END)
          .hasSizeBetween(3, 30)
          .allSatisfy(
              each -> assertThat(each.spec().expectation()).isNotEqualTo(Expectation.REFUSED));
      assertThat(scheduledDeliveries)
          .filteredOn(each -> each.request().times() > 25)
          .containsExactly(scheduledDeliveries.get(100));
    }
  }

  @Test
  void bodiesAreSmallAndSomeAreForms() {
    List<ScheduledDelivery> scheduledDeliveries = DELIVERIES.subList(0, 600);
    assertThat(
            scheduledDeliveries.stream()
                .mapToLong(each -> each.request().body().length)
                .average()
                .orElseThrow())
        .isLessThan(4_000);
    assertThat(scheduledDeliveries)
        .filteredOn(each -> each.spec().expectation() == Expectation.ROW)
        .filteredOn(each -> each.request().headers().get("Content-Type").contains("form"))
        .hasSizeGreaterThan(10)
        .allSatisfy(
            each -> assertThat(each.spec().payloadHash()).isNotEqualTo(each.spec().bodyHash()));
  }
}
