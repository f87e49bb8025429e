package dev.hookline.status;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.status.Observation.Fault;
import dev.hookline.status.Observation.Measurement;
import java.util.ArrayList;
import java.util.List;

/**
 * Reports rows that have vanished from ClickHouse, until the loss is repaired or accepted (see
 * {@link StoredLosses}). Until then the audit counts as failed, whatever {@link AuditProbe}
 * reports.
 */
final class LossProbe {

  private LossProbe() {}

  static List<Observation> read(ClickHouseClient clickHouse) {
    StoredLosses losses = StoredLosses.read(clickHouse);
    if (!losses.isOpen()) {
      return List.of();
    }
    List<Observation> found = new ArrayList<>();
    String title = losses.events() > 0 ? "Events are missing" : "ClickHouse has lost data";
    found.add(new Fault(Completeness.bad(title, losses.message())));
    found.add(new Measurement(Figure.AUDIT_OK, false));
    if (losses.events() > 0) {
      found.add(new Measurement(Figure.AUDIT_LOST, losses.events()));
    }
    return found;
  }
}
