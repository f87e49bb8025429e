package dev.hookline.jobs;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.sun.management.ThreadMXBean;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.jobs.rows.EventEncoder;
import dev.hookline.model.Limits;
import dev.hookline.model.ObjectTypes;
import dev.hookline.provider.NormalizeResult;
import dev.hookline.provider.NormalizeResult.Normalized;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.Normalizer;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.provider.json.ParsedBody;
import dev.hookline.provider.json.PathTree;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Providers turn any body into values that fit their columns. No server is needed for that. */
class CorruptedPayloadsTest {

  private static final Normalizer NORMALIZER = new WebhookNormalizer(TestEvent.LATENESS);
  private static final int MUTANTS = Integer.getInteger("mutants", 600);

  /** The limit counts garbage too, so it also finds work that grows faster than the body. */
  private static final long MAX_ALLOCATED_PER_BYTE = 100;

  private static final long MAX_ALLOCATED_FOR_ANY_BODY = 32 << 20;

  @Test
  void theSeedsCoverEveryProviderAndEveryObjectType() {
    List<NormalizedEvent> events =
        Mutants.seeds().stream()
            .map(seed -> ((Normalized) NORMALIZER.normalize(seed, 0, 0)).event())
            .toList();

    assertThat(events.stream().map(event -> event.identity().source()).collect(toSet()))
        .as("the providers in seeds.jsonl")
        .containsAll(Providers.all().keySet());
    assertThat(events.stream().flatMap(event -> event.objects().stream()).map(ObjectTypes::of))
        .as("the objects of seeds.jsonl")
        .containsAll(ObjectTypes.all());
  }

  @Test
  @Tag("bulk")
  void everyMutantIsRejectedOrFitsItsColumnsWithinBoundedMemory() throws MalformedBodyException {
    ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    EventEncoder encoder = new EventEncoder(/* hourlyActivity= */ true);
    Mutants.seeds().forEach(seed -> NORMALIZER.normalize(seed, 0, 0)); // loads the classes
    int events = 0;
    for (int number = 0; number < MUTANTS; number++) {
      WebhookRecord mutant = Mutants.of(number, number % 199 == 0 ? 20_000_000 : 200_000);
      long before = thread.getCurrentThreadAllocatedBytes();
      NormalizeResult result = NORMALIZER.normalize(mutant, 0, number);
      assertThat(thread.getCurrentThreadAllocatedBytes() - before)
          .as("bytes allocated for %s", mutant)
          .isLessThan(MAX_ALLOCATED_FOR_ANY_BODY + MAX_ALLOCATED_PER_BYTE * mutant.body().length);

      if (result instanceof Normalized normalized) {
        events++;
        assertThat(normalized.event().time().payloadTime())
            .as("%s", mutant)
            .isEqualTo(timeAtGateway(mutant));
        assertThatCode(() -> encoder.encode(normalized.event()))
            .as("%s", mutant)
            .doesNotThrowAnyException();
        assertThat(normalized.event().objects().size()).isLessThanOrEqualTo(Limits.MAX_OBJECTS);
      }
    }
    assertThat(events).isBetween(MUTANTS / 2, MUTANTS - 1);
  }

  private static Instant timeAtGateway(WebhookRecord record) throws MalformedBodyException {
    Provider provider = Providers.find(record.identity().source()).orElseThrow();
    PathTree paths = provider.gatewayFields(anyHeader -> Optional.of(record.eventType()));
    ParsedBody body = FieldReader.parse(record.contentType(), record.body(), paths);
    return WebhookNormalizer.payloadTime(provider, record, body).orElse(Instant.EPOCH);
  }
}
