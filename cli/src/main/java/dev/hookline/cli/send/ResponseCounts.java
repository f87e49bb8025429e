package dev.hookline.cli.send;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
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

/** Counts the gateway's responses by HTTP status code. */
final class ResponseCounts {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_FAILURES = 20;
  private static final int ACCEPTED = 202;
  private static final String NO_RESPONSE = "none";

  private final Map<String, Integer> byStatus = new TreeMap<>();
  private final List<String> failures = new ArrayList<>();
  private int sent;

  void add(OutgoingDelivery delivery, DeliveryResponse response) {
    sent++;
    String status = response.isMissing() ? NO_RESPONSE : Integer.toString(response.status());
    byStatus.merge(status, 1, Integer::sum);
    if (!response.isAcknowledged()) {
      failures.add(delivery + ": " + (response.isMissing() ? "" : status + " ") + reason(response));
    }
  }

  /**
   * Returns why a request failed: the {@code detail} field of an RFC 9457 error response, the whole
   * body of any other response, or a note that there was no response.
   */
  static String reason(DeliveryResponse response) {
    return response.isMissing()
        ? "no response from " + response.body()
        : field(response.body(), "detail").orElseGet(() -> response.body().strip());
  }

  private static Optional<String> field(String body, String name) {
    try {
      return Optional.ofNullable(JSON.readTree(body).path(name).textValue());
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  /**
   * Classifies a response as {@code accepted}, {@code duplicate}, {@code refused} or {@code
   * unavailable}. Returns {@code unknown} if there was no response.
   */
  static String outcome(DeliveryResponse response) {
    if (response.isMissing()) {
      return "unknown";
    }
    if (response.isAcknowledged()) {
      // For a custom source, the gateway responds with 200 to both new events and duplicates.
      boolean isNew =
          response.status() == ACCEPTED
              || field(response.body(), "outcome").equals(Optional.of("accepted"));
      return isNew ? "accepted" : "duplicate";
    }
    return response.isPermanentFailure() ? "refused" : "unavailable";
  }

  int sent() {
    return sent;
  }

  Map<String, Integer> byStatus() {
    return Collections.unmodifiableMap(byStatus);
  }

  /**
   * Returns one line for each of the first 20 failures, and a line that counts any further
   * failures.
   */
  List<String> failures() {
    List<String> lines = new ArrayList<>(failures.stream().limit(MAX_FAILURES).toList());
    if (failures.size() > MAX_FAILURES) {
      lines.add("and " + (failures.size() - MAX_FAILURES) + " more");
    }
    return lines;
  }

  /** Returns whether at least {@code requests} deliveries were sent, and none got a response. */
  boolean hasNoResponseAfter(int requests) {
    return sent >= requests && unanswered() == sent;
  }

  ObjectNode toJson() {
    ObjectNode json = JSON.createObjectNode().put("sent", sent);
    byStatus.forEach(json.putObject("by_status")::put);
    failures().forEach(json.putArray("failures")::add);
    return json;
  }

  /**
   * Returns {@link ExitCode#OK} if all deliveries were acknowledged, and {@link
   * ExitCode#CHECK_FAILED} if any got an error response. Returns {@link ExitCode#ERROR} if the only
   * failures are missing responses.
   */
  int exitCode() {
    if (failures.size() > unanswered()) {
      return ExitCode.CHECK_FAILED;
    }
    return failures.isEmpty() ? ExitCode.OK : ExitCode.ERROR;
  }

  private int unanswered() {
    return byStatus.getOrDefault(NO_RESPONSE, 0);
  }
}
