package dev.hookline.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Sleeper;
import dev.hookline.reconciler.api.ApiFields;
import dev.hookline.reconciler.api.GitHubAppApi;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Verifies that a GitHub App's webhooks reach ClickHouse, and diagnoses failures from the App's
 * delivery log at GitHub.
 */
final class DeliveryCheck {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(3);
  private static final Duration REDELIVERY_INTERVAL = Duration.ofSeconds(30);

  /**
   * The GitHub event types that are always safe to redeliver. {@code hookline import} never creates
   * events of these types, so a redelivery cannot duplicate an imported event.
   */
  private static final Set<String> PROBES = Set.of("ping", "installation");

  private final GitHubAppApi api;
  private final String hookUrl;
  private final Predicate<List<String>> isAnyStored;
  private final Sleeper sleeper;
  private final Consumer<String> log;
  private Instant nextRedelivery = Instant.MIN;
  private String problem = "";

  /**
   * Creates a check for the App that sends its webhooks to {@code hookUrl}.
   *
   * @param isAnyStored tests whether ClickHouse has stored any of the given event ids
   * @param log receives each new diagnosis
   */
  DeliveryCheck(
      GitHubAppApi api,
      String hookUrl,
      Predicate<List<String>> isAnyStored,
      Sleeper sleeper,
      Consumer<String> log) {
    this.api = api;
    this.hookUrl = hookUrl;
    this.isAnyStored = isAnyStored;
    this.sleeper = sleeper;
    this.log = log;
  }

  /**
   * Waits until the GitHub App is installed. Returns empty on success, or an error message after
   * the timeout.
   */
  Optional<String> awaitInstallation(String owner, String installPage, Duration timeout)
      throws InterruptedException {
    return poll(
        timeout,
        () ->
            api.installedIn().stream().anyMatch(owner::equalsIgnoreCase)
                ? ""
                : "the App is not installed in " + owner + "; install it at " + installPage);
  }

  /**
   * Requests a redelivery, and waits until a new delivery is stored. Returns empty on success, or
   * an error message after the timeout.
   *
   * <p>Earlier attempts are ignored, because they may have gone to a different URL, and because
   * GitHub sends its first ping before the gateway has the secret.
   */
  Optional<String> awaitDelivery(Duration timeout) throws InterruptedException {
    Set<JsonNode> oldIds =
        Set.copyOf(api.deliveries().stream().map(attempt -> attempt.path("id")).toList());
    return poll(timeout, () -> check(oldIds));
  }

  private String check(Set<JsonNode> oldIds) {
    List<JsonNode> deliveries = api.deliveries();
    List<JsonNode> attempts =
        deliveries.stream().filter(attempt -> !oldIds.contains(attempt.path("id"))).toList();
    List<String> acknowledged =
        attempts.stream()
            .takeWhile(attempt -> attempt.path("status_code").asInt() / 100 == 2)
            .map(attempt -> ApiFields.text(attempt, "/guid"))
            .toList();
    if (!acknowledged.isEmpty() && isAnyStored.test(acknowledged)) {
      return "";
    }
    if (!api.now().isBefore(nextRedelivery)) {
      nextRedelivery = api.now().plus(REDELIVERY_INTERVAL);
      deliveries.stream().filter(DeliveryCheck::isProbe).findFirst().ifPresent(api::redeliver);
    }
    if (!attempts.isEmpty()) {
      return diagnose(attempts.get(0));
    }
    return deliveries.stream().anyMatch(DeliveryCheck::isProbe)
        ? "GitHub has not made the requested redelivery yet"
        : "GitHub has not tried to deliver yet; a push or a comment causes a delivery";
  }

  /**
   * Returns whether a delivery is safe to redeliver. It is if its type is in {@link #PROBES}, or if
   * the gateway has already accepted it, so that the second copy is dropped as a duplicate.
   */
  private static boolean isProbe(JsonNode attempt) {
    return PROBES.contains(attempt.path("event").asText())
        || attempt.path("status_code").asInt() / 100 == 2;
  }

  private String diagnose(JsonNode attempt) {
    int code = attempt.path("status_code").asInt();
    String status = attempt.path("status").asText();
    if (code / 100 == 2) {
      return hookUrl
          + " has accepted a delivery, which is not stored yet; if that lasts, check that the"
          + " address leads to this gateway, and run 'hookline status'";
    }
    // For a failed connection, GitHub logs a status code although no server has responded.
    if (code == 0 || !status.contains(Integer.toString(code))) {
      return "GitHub cannot reach %s (%s); check the name, the certificate, the firewall and the proxy"
          .formatted(hookUrl, status);
    }
    String advice =
        switch (code) {
          case 401 ->
              "the signature is wrong; the proxy must not change the body or ask for a login";
          case 404, 405 -> "the proxy must pass the path on to the gateway's port";
          case 502, 504 -> "the proxy does not reach the gateway; check its port";
          case 429, 503 -> "the gateway or the proxy is not ready; run 'hookline status'";
          default ->
              "the gateway never sends this status; check the proxy, and that it does not redirect";
        };
    return hookUrl + " answers " + code + ": " + advice;
  }

  private Optional<String> poll(Duration timeout, Supplier<String> check)
      throws InterruptedException {
    boolean done =
        sleeper.pollUntil(
            sleeper.nanoTime() + timeout.toNanos(),
            POLL_INTERVAL,
            () -> {
              String found = check.get();
              if (!found.isEmpty() && !found.equals(problem)) {
                log.accept("waiting: " + found);
              }
              problem = found;
              return found.isEmpty();
            });
    return done ? Optional.empty() : Optional.of(problem);
  }
}
