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

/** Counts the answers to what was sent. */
final class ResponseCounts {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_FAILURES = 20;
  private static final int ACCEPTED = 202;
  private static final String NO_ANSWER = "none";

  private final Map<String, Integer> byStatus = new TreeMap<>();
  private final List<String> failures = new ArrayList<>();
  private int sent;
  private int refused;
  private int unanswered;
  private int unlisted;

  void add(OutgoingDelivery delivery, DeliveryResponse answer) {
    sent++;
    if (answer.isMissing()) {
      byStatus.merge(NO_ANSWER, 1, Integer::sum);
      unanswered++;
      note(delivery + ": " + reason(answer));
      return;
    }
    byStatus.merge(Integer.toString(answer.status()), 1, Integer::sum);
    if (!answer.isAcknowledged()) {
      refused++;
      note(delivery + ": " + answer.status() + " " + reason(answer));
    }
  }

  private void note(String failure) {
    if (failures.size() < MAX_FAILURES) {
      failures.add(failure);
    } else {
      unlisted++;
    }
  }

  /**
   * Why an answer is no acknowledgement.
   *
   * @param answer of the gateway, or none
   * @return what the gateway said, of a problem (RFC 9457) its detail; or that it said nothing
   */
  static String reason(DeliveryResponse answer) {
    return answer.isMissing()
        ? "no answer of " + answer.body()
        : detail(answer.body()).orElseGet(() -> answer.body().strip());
  }

  private static Optional<String> detail(String body) {
    try {
      return Optional.ofNullable(JSON.readTree(body).path("detail").textValue());
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  /**
   * What an answer means.
   *
   * @param answer of the gateway
   * @return {@code accepted}, {@code duplicate}, {@code refused}, {@code unavailable} or {@code
   *     unknown}
   */
  static String outcome(DeliveryResponse answer) {
    if (answer.isMissing()) {
      return "unknown";
    }
    if (answer.isAcknowledged()) {
      return answer.status() == ACCEPTED ? "accepted" : "duplicate";
    }
    return answer.isPermanentFailure() ? "refused" : "unavailable";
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

  /** Whether at least this many were sent and none had an answer. */
  boolean unansweredFrom(int attempts) {
    return sent >= attempts && unanswered == sent;
  }

  void into(ObjectNode result) {
    result.put("sent", sent);
    ObjectNode statuses = result.putObject("by_status");
    byStatus.forEach(statuses::put);
    ArrayNode lines = result.putArray("failures");
    failures().forEach(lines::add);
  }

  /** A refusal is a bad result; without an answer there is no result. */
  int exitCode() {
    if (refused > 0) {
      return ExitCode.CHECK_FAILED;
    }
    return unanswered > 0 ? ExitCode.ERROR : ExitCode.OK;
  }
}
