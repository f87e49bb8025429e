package dev.hookline.chaos.workload;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import java.util.Map;

/**
 * A generated body and the result that the job must produce for it.
 *
 * @param timeMillis the event time in the payload; 0 if it has none
 * @param person the id of the person whose hourly activity the event counts for; empty for nobody
 * @param contributions what the event adds to each of that person's metrics, by metric name
 */
record ExpectedEvent(
    String source,
    String eventType,
    ObjectNode body,
    long timeMillis,
    String person,
    Map<String, Long> contributions,
    Expectation expectation) {

  static ExpectedEvent row(String source, String eventType, ObjectNode body, long timeMillis) {
    return new ExpectedEvent(source, eventType, body, timeMillis, "", Map.of(), Expectation.ROW);
  }

  static ExpectedEvent reject(String source, String eventType, ObjectNode body) {
    return new ExpectedEvent(source, eventType, body, 0, "", Map.of(), Expectation.REJECTED);
  }

  ExpectedEvent creditedTo(String personId, Map<String, Long> amounts) {
    return new ExpectedEvent(
        source, eventType, body, timeMillis, personId, amounts, Expectation.ROW);
  }
}
