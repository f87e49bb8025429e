package dev.hookline.clients.gateway;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.Http;
import dev.hookline.clients.HttpCredentials;
import dev.hookline.contract.RefusedDelivery;
import dev.hookline.contract.RefusedDelivery.Page;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the refused deliveries of all gateways, and returns each of them only once. */
public final class RefusalReader {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  /**
   * The refusals of one reading, the oldest first.
   *
   * @param problems a sentence for each gateway that could not be read
   * @param missed how many new refusals the gateways no longer have
   */
  public record Reading(List<RefusedDelivery> refusals, List<String> problems, long missed) {}

  private record Answer(URI address, Optional<Page> page, String error) {}

  private final List<URI> admins;

  /** The number of the last refusal that was read, by run. One address may serve several runs. */
  private final Map<String, Long> seen = new HashMap<>();

  private final Map<URI, String> queries = new HashMap<>();

  public RefusalReader(List<URI> admins) {
    this.admins = admins;
  }

  /**
   * Finds the refusals with an id, which may be given as {@code org:source:id} or {@code
   * source:id}.
   *
   * @param org empty for any. A refusal at an unknown URL belongs to each organisation
   */
  public static Reading find(List<URI> admins, String org, String text) {
    Reading all = new RefusalReader(admins).readNew();
    List<RefusedDelivery> found =
        all.refusals().stream()
            .filter(one -> org.isEmpty() || one.org().isEmpty() || one.org().equals(org))
            .filter(
                one ->
                    !one.id().isEmpty()
                        && Stream.of("", one.source() + ":", one.org() + ":" + one.source() + ":")
                            .anyMatch(prefix -> text.strip().equalsIgnoreCase(prefix + one.id())))
            .toList();
    return new Reading(found, all.problems(), all.missed());
  }

  /** Returns the refusals that no earlier call has returned. */
  public Reading readNew() {
    List<RefusedDelivery> refusals = new ArrayList<>();
    List<String> problems = new ArrayList<>();
    long missed = 0;
    for (Answer answer : GatewayReader.readAll(admins, this::ask)) {
      if (answer.page().isEmpty()) {
        problems.add(
            "The refusals of the gateway at %s cannot be read: %s"
                .formatted(answer.address(), answer.error()));
        continue;
      }
      Page page = answer.page().get();
      long last = seen.getOrDefault(page.run(), 0L);
      List<RefusedDelivery> fresh =
          page.refusals().stream().filter(one -> one.number() > last).toList();
      refusals.addAll(fresh);
      missed += Math.max(0, page.total() - last - fresh.size());
      long newest = seen.merge(page.run(), page.total(), Math::max);
      queries.put(answer.address(), "?after=" + page.run() + ":" + newest);
    }
    refusals.sort(Comparator.comparing(one -> Instant.parse(one.receivedAt())));
    return new Reading(refusals, problems, missed);
  }

  private Answer ask(URI listed, URI address) {
    HttpCredentials.useTokenOf(listed, address);
    try {
      Http.Response response =
          Http.get(URI.create(address + "/refusals" + queries.getOrDefault(address, "")), TIMEOUT);
      return response.status() == 200
          ? new Answer(address, Optional.of(JSON.readValue(response.body(), Page.class)), "")
          : new Answer(address, Optional.empty(), "status " + response.status());
    } catch (IOException e) {
      return new Answer(address, Optional.empty(), String.valueOf(e.getMessage()));
    }
  }
}
