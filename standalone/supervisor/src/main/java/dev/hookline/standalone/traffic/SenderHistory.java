package dev.hookline.standalone.traffic;

import dev.hookline.clients.gateway.AttemptOutcome;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** An immutable snapshot of the deliveries that a sender has made, and of their attempts. */
public final class SenderHistory {

  private final Map<String, DeliverySpec> specs;
  private final Map<String, List<Attempt>> attempts;

  private SenderHistory(Map<String, DeliverySpec> specs, Map<String, List<Attempt>> attempts) {
    this.specs = specs;
    this.attempts = attempts;
  }

  /**
   * Creates a history from the deliveries' specs and their attempts. Fails if two specs have the
   * same event identity, or if an attempt has no spec.
   */
  public static SenderHistory of(List<DeliverySpec> specs, List<Attempt> attempts) {
    Map<String, DeliverySpec> byIdentity = new LinkedHashMap<>();
    for (DeliverySpec spec : specs) {
      if (byIdentity.put(spec.identity(), spec) != null) {
        throw new IllegalArgumentException("two specs for " + spec.identity());
      }
    }
    Map<String, List<Attempt>> attemptsOf = new LinkedHashMap<>();
    for (Attempt attempt : attempts) {
      if (!byIdentity.containsKey(attempt.identity())) {
        throw new IllegalArgumentException("an attempt without a spec: " + attempt);
      }
      attemptsOf.computeIfAbsent(attempt.identity(), any -> new ArrayList<>()).add(attempt);
    }
    return new SenderHistory(byIdentity, attemptsOf);
  }

  /** Returns the spec of the event with the given identity, or empty if the event is unknown. */
  public Optional<DeliverySpec> spec(String identity) {
    return Optional.ofNullable(specs.get(identity));
  }

  /** Returns all specs, including specs without an attempt. */
  public List<DeliverySpec> specs() {
    return List.copyOf(specs.values());
  }

  /** Returns the attempts of an identity, in their order; may be empty. */
  public List<Attempt> attempts(String identity) {
    return List.copyOf(attempts.getOrDefault(identity, List.of()));
  }

  /** Returns all attempts, grouped by identity. */
  public List<Attempt> attempts() {
    return attempts.values().stream().flatMap(List::stream).toList();
  }

  /** Returns the identities with at least one attempt. */
  public Set<String> sent() {
    return new TreeSet<>(attempts.keySet());
  }

  /** Returns the identities that got at least one 2xx, each of which the pipeline must count. */
  public Set<String> acknowledged() {
    return identitiesWith(AttemptOutcome.OK);
  }

  /**
   * Returns the identities that the gateway may have accepted, because an attempt got a 2xx or has
   * an unknown outcome.
   */
  public Set<String> possible() {
    Set<String> possible = identitiesWith(AttemptOutcome.OK);
    possible.addAll(identitiesWith(AttemptOutcome.UNKNOWN));
    return possible;
  }

  /**
   * Returns the total number of retries and duplicates, that is, of all attempts except each
   * delivery's first.
   */
  public int redelivered() {
    return attempts.values().stream().mapToInt(List::size).sum() - attempts.size();
  }

  private Set<String> identitiesWith(AttemptOutcome outcome) {
    Set<String> identities = new TreeSet<>();
    attempts.forEach(
        (identity, itsAttempts) -> {
          if (itsAttempts.stream().anyMatch(attempt -> attempt.outcome() == outcome)) {
            identities.add(identity);
          }
        });
    return identities;
  }
}
