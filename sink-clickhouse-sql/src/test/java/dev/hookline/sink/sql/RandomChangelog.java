package dev.hookline.sink.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.apache.flink.types.Row;
import org.apache.flink.types.RowKind;

/** Makes random changes, and keeps their result in a map. Each new row has a unique amount. */
final class RandomChangelog {
  private static final int KEYS = 200;

  private record Order(int id, int region, String status, int amount) {
    Row as(RowKind kind) {
      return Row.ofKind(kind, id, region, status, amount);
    }
  }

  private final Random random = new Random(1);
  private final Map<Integer, Order> orders = new TreeMap<>();
  private int amount;

  /** Changes about a third of the keys once, and a quarter several times. */
  List<Row> next() {
    List<Row> changes = new ArrayList<>();
    for (int i = 0; i < KEYS; i++) {
      int id = random.nextInt(KEYS);
      Order order = new Order(id, random.nextInt(2), "status-" + random.nextInt(3), amount++);
      Order old = orders.put(id, order);
      int choice = random.nextInt(4);
      if (old == null || choice == 0) {
        changes.add(order.as(RowKind.INSERT));
      } else if (choice == 1) {
        orders.remove(id);
        boolean hasOnlyKey = id % 2 == 0;
        changes.add(
            hasOnlyKey ? Row.ofKind(RowKind.DELETE, id, null, null, null) : old.as(RowKind.DELETE));
      } else {
        changes.add(old.as(RowKind.UPDATE_BEFORE));
        changes.add(order.as(RowKind.UPDATE_AFTER));
      }
    }
    return changes;
  }

  /** Inserts each row again, and changes only its amount. */
  List<Row> snapshot() {
    orders.replaceAll((id, old) -> new Order(id, old.region(), old.status(), amount++));
    return orders.values().stream().map(order -> order.as(RowKind.INSERT)).toList();
  }

  List<String> expectedRows() {
    return orders.values().stream()
        .map(
            order ->
                "(%d,%d,'%s',%d)"
                    .formatted(order.id(), order.region(), order.status(), order.amount()))
        .toList();
  }
}
