package dev.hookline.chaos.run;

import dev.hookline.standalone.traffic.SenderHistory;

/**
 * Counts of deliveries by their outcome.
 *
 * @param unknown deliveries that got no 2xx response, but may still have been accepted
 */
record DeliveryCounts(long sent, long acknowledged, long unknown, long redelivered) {

  static DeliveryCounts of(SenderHistory history) {
    long acknowledged = history.acknowledged().size();
    long unknown = history.possible().size() - acknowledged;
    return new DeliveryCounts(history.sent().size(), acknowledged, unknown, history.redelivered());
  }

  DeliveryCounts plus(DeliveryCounts other) {
    return new DeliveryCounts(
        sent + other.sent,
        acknowledged + other.acknowledged,
        unknown + other.unknown,
        redelivered + other.redelivered);
  }

  DeliveryCounts minus(DeliveryCounts other) {
    return plus(
        new DeliveryCounts(-other.sent, -other.acknowledged, -other.unknown, -other.redelivered));
  }
}
