package dev.hookline.maintenance.erasure;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.Optional;
import java.util.Set;

/**
 * Applies the erasures to what a command prints from copies that no sweep can change: Kafka's
 * records, and the events that wait in the outbox. It only reads. Not thread-safe.
 */
public final class ErasureFilter {

  private final Optional<Scrubber> scrubber;

  /**
   * Reads the erasures, for which the analyst's client is enough.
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

  /** Returns whether a sweep would remove this body of a source's event. */
  public boolean isErased(String source, String body) {
    return scrubber.isPresent()
        && !scrubber.get().scrubEvent(source, body, FieldRole.TEXT).equals(body);
  }

  /** Returns a message, which may quote a body, with placeholders. */
  public String scrub(String message) {
    return scrubber.map(erased -> erased.scrub(message, FieldRole.TEXT)).orElse(message);
  }
}
