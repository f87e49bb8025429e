package dev.hookline.simulator.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.gateway.DeliveryResponse;
import dev.hookline.clients.gateway.OutgoingDelivery;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Counts the gateway's responses by status. */
final class ResponseCounts {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_FAILURES = 20;
  private static final int ACCEPTED = 202;
  private static final String NO_RESPONSE = "none";

  private final Map<String, Integer> byStatus = new TreeMap<>();
  private final List<String> failures = new ArrayList<>();
  private int sent;
  private int refused;
  private int unanswered;
  private int unlisted;

  void add(OutgoingDelivery delivery, DeliveryResponse response) {
    sent++;
    if (response.isMissing()) {
      byStatus.merge(NO_RESPONSE, 1, Integer::sum);
      unanswered++;
      addFailure(delivery + ": " + reason(response));
      return;
    }
    byStatus.merge(Integer.toString(response.status()), 1, Integer::sum);
    if (!response.isAcknowledged()) {
      refused++;
      addFailure(delivery + ": " + response.status() + " " + reason(response));
    }
  }

  private void addFailure(String failure) {
    if (failures.size() < MAX_FAILURES) {
      failures.add(failure);
    } else {
      unlisted++;
    }
  }

  /** Returns the failure reason: the problem detail (RFC 9457), or else the response body. */
  static String reason(DeliveryResponse response) {
    return response.isMissing()
        ? "no response from " + response.body()
        : detail(response.body()).orElseGet(() -> response.body().strip());
  }

  private static Optional<String> detail(String body) {
    try {
      return Optional.ofNullable(JSON.readTree(body).path("detail").textValue());
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  /** Classifies a response as accepted, duplicate, refused, unavailable or unknown. */
  static String outcome(DeliveryResponse response) {
    if (response.isMissing()) {
      return "unknown";
    }
    if (response.isAcknowledged()) {
      return response.status() == ACCEPTED ? "accepted" : "duplicate";
    }
    return response.isPermanentFailure() ? "refused" : "unavailable";
  }

  int sent() {
    return sent;
  }

  Map<String, Integer> byStatus() {
    return Collections.unmodifiableMap(byStatus);
  }

  /** One line for each of the first 20 that were not acknowledged, and one for the rest. */
  List<String> failures() {
    List<String> lines = new ArrayList<>(failures);
    if (unlisted > 0) {
      lines.add("and " + unlisted + " more");
    }
    return lines;
  }

  /** Whether at least this many were sent and none had a response. */
  boolean allFailedAfter(int attempts) {
    return sent >= attempts && unanswered == sent;
  }

  void into(ObjectNode result) {
    result.put("sent", sent);
    ObjectNode statuses = result.putObject("by_status");
    byStatus.forEach(statuses::put);
    ArrayNode lines = result.putArray("failures");
    failures().forEach(lines::add);
  }

  /** A rejected delivery is a failed check. A missing response is an error. */
  int exitCode() {
    if (refused > 0) {
      return ExitCode.CHECK_FAILED;
    }
    return unanswered > 0 ? ExitCode.ERROR : ExitCode.OK;
  }
}
