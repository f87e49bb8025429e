package dev.hookline.maintenance.erasure;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.Optional;
import java.util.Set;

/**
 * Hides erased strings in the output of commands that read data which an erasure cannot change:
 * Kafka's records, and the events that wait in the outbox. It writes nothing. Not thread-safe.
 */
public final class ErasureFilter {

  private final Optional<Scrubber> scrubber;

  /**
   * Loads the recorded erasures. The read-only analyst's client is enough for that.
   *
   * @throws HooklineException if ClickHouse fails, or there are erasures and their key is missing
   */
  public ErasureFilter(ClickHouseClient client, ErasureConfig config) {
    ErasureStore store = new ErasureStore(client, config);
    Set<Erasure> erasures = store.readAll();
    this.scrubber =
        erasures.isEmpty()
            ? Optional.empty()
            : Optional.of(new Scrubber(store.key(erasures), erasures));
  }

  /** Returns whether an event's body has an erased string, so that an erasure would remove it. */
  public boolean isErased(String source, String body) {
    return scrubber.isPresent()
        && !scrubber.get().scrubEvent(source, body, FieldRole.TEXT).equals(body);
  }

  /** Replaces the erased strings in a message, which may quote a body, by placeholders. */
  public String scrub(String message) {
    return scrubber.map(erased -> erased.scrub(message, FieldRole.TEXT)).orElse(message);
  }
}
