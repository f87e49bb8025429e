package dev.hookline.metrics;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.application.Application;
import dev.hookline.application.AuditCheck;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.factstore.FactCheck;
import dev.hookline.factstore.FactProgress;
import dev.hookline.factstore.MetricsProgress;
import dev.hookline.watermark.Stage;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Adds the delivery metrics to the audit, the status and the alert rules. */
public final class MetricsApplication implements Application {
  @Override
  public Optional<AuditCheck> auditCheck() {
    return Optional.of(new FactCheck());
  }

  @Override
  public List<Stage> stages(ClickHouseClient clickHouse, UnaryOperator<Instant> completeUntil) {
    return MetricsProgress.stages(new FactProgress(clickHouse).read(), completeUntil);
  }

  @Override
  public Map<String, JsonNode> statusFields(Optional<ClickHouseClient> clickHouse) {
    return MetricsProgress.statusFields(
        clickHouse
            .map(client -> new FactProgress(client).read())
            .orElse(FactProgress.Reading.NONE));
  }

  @Override
  public Runnable beginQuery(ClickHouseClient clickHouse, String org, Set<String> tables) {
    return MetricsProgress.beginQuery(clickHouse, org, tables);
  }
}
