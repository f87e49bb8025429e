package dev.hookline.tables.typed;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.schema.EventLoader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** Collects the webhooks of four invented weeks, and stores them shuffled and with retries. */
final class InventedEvents {
  static final int HOURS = 4 * 7 * 24;
  static final Instant START = Instant.parse("2026-02-16T00:00:00Z");
  static final Instant NOW = at(HOURS);

  private record Sent(OutgoingDelivery delivery, Instant at) {}

  private final List<Sent> sent = new ArrayList<>();

  static Instant at(int hour) {
    return START.plus(Duration.ofHours(hour));
  }

  void add(String source, String org, String type, Instant at, ObjectNode body) {
    byte[] bytes = body.toString().getBytes(UTF_8);
    String id = "delivery-" + sent.size();
    sent.add(
        new Sent(new OutgoingDelivery(source, org, type, id, "7", "application/json", bytes), at));
  }

  /** An event is received up to ten hours late, so that it is often overtaken. */
  void store(EventLoader loader, Random random) {
    for (int tenths : List.of(10, 2)) {
      Collections.shuffle(sent, random);
      for (Sent event : sent.subList(0, sent.size() * tenths / 10)) {
        int delay = tenths == 10 ? random.nextInt(36_000) : 40_000;
        loader.add(event.delivery(), event.at().plusSeconds(delay));
      }
      loader.flush();
    }
  }
}
