package dev.hookline.cli.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.github.GitHubCommitParents;
import dev.hookline.reconciler.HookCompleteness;
import dev.hookline.status.Component;
import dev.hookline.status.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * What {@code hookline status} shows for each organisation: the time of its last delivery, the
 * missed deliveries of its webhooks, and its secrets.
 *
 * @param known false if ClickHouse could not be queried, so that only the secrets are known
 */
public record OrganisationStatus(
    boolean known,
    Map<String, String> lastDelivery,
    List<HookCompleteness> hooks,
    JsonNode gatewaySettings) {

  /**
   * Selects the time of each organisation's last delivery. {@code commit_parents} events are
   * excluded, because the worker sends them even while no webhooks arrive.
   */
  private static final String LAST_DELIVERIES =
      """
      SELECT org, formatDateTime(max(received_at), '%Y-%m-%dT%H:%i:%SZ') AS time FROM v_events
      WHERE event_type <> {parents:String} GROUP BY org""";

  /**
   * Reads the status of all organisations. If ClickHouse is down or the query fails, the result
   * contains only the secrets.
   */
  public static OrganisationStatus read(
      Status status, ClickHouseClient analyst, Consumer<String> warnings) {
    if (status.isUp(Component.CLICKHOUSE)) {
      try {
        return new OrganisationStatus(
            true,
            lastDeliveries(analyst),
            HookCompleteness.read(analyst),
            status.gatewaySettings());
      } catch (ClickHouseException e) {
        warnings.accept("the deliveries are unknown: " + e.getMessage());
      }
    }
    return new OrganisationStatus(false, Map.of(), List.of(), status.gatewaySettings());
  }

  static Map<String, String> lastDeliveries(ClickHouseClient analyst) {
    record LastDelivery(String org, String time) {}
    Sql sql = Sql.of(LAST_DELIVERIES).bind("parents", GitHubCommitParents.EVENT_TYPE);
    Map<String, String> timeByOrg = new TreeMap<>();
    analyst.forEach(sql, LastDelivery.class, row -> timeByOrg.put(row.org(), row.time()));
    return timeByOrg;
  }

  /**
   * Returns the names of the organisations, those with the most missed deliveries first. Ties go to
   * the one with the most recent delivery.
   *
   * @param withDemo whether to include organisations that have no events and only the demo's
   *     secrets
   */
  List<String> names(boolean withDemo) {
    Set<String> names = new TreeSet<>(lastDelivery.keySet());
    for (JsonNode secret : gatewaySettings.path("secrets")) {
      if (withDemo || !secret.path("demo").asBoolean()) {
        names.add(secret.path("org").asText());
      }
    }
    hooks.forEach(hook -> names.add(hook.org()));
    Comparator<String> byMissed = Comparator.comparingLong(this::missed);
    return names.stream()
        .sorted(
            byMissed
                .thenComparing(org -> lastDelivery.getOrDefault(org, ""))
                .reversed()
                .thenComparing(org -> org))
        .toList();
  }

  /**
   * Returns the number of deliveries that are in the provider's log but not in Hookline. Returns -1
   * if none of the organisation's webhooks has been reconciled yet.
   */
  long missed(String org) {
    return hooks.stream()
        .filter(hook -> hook.org().equals(org))
        .mapToLong(HookCompleteness::missing)
        .reduce(Long::sum)
        .orElse(-1);
  }

  /** Returns a line for each webhook secret, with its name, last use and expiry. */
  List<String> secrets() {
    List<String> lines = new ArrayList<>();
    for (JsonNode secret : gatewaySettings.path("secrets")) {
      String use =
          secret.hasNonNull("last_match")
              ? "last matched at " + secret.get("last_match").asText()
              : "no match since the gateway started at "
                  + gatewaySettings.path("started_at").asText();
      String expiry = secret.path("expired").asBoolean() ? ", expired at " : ", expires at ";
      lines.add(
          "secret %s of %s/%s: %s%s"
              .formatted(
                  secret.path("name").asText(),
                  secret.path("org").asText(),
                  secret.path("source").asText(),
                  use,
                  secret.hasNonNull("until") ? expiry + secret.get("until").asText() : ""));
    }
    return lines;
  }
}
