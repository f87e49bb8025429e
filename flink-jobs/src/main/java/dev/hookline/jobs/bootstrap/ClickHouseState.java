package dev.hookline.jobs.bootstrap;

import com.clickhouse.client.api.Client;
import com.clickhouse.client.api.query.GenericRecord;
import com.clickhouse.client.api.query.QuerySettings;
import com.clickhouse.client.api.query.Records;
import dev.hookline.config.Secret;
import dev.hookline.jobs.JobConfig;
import dev.hookline.jobs.dedup.FirstDelivery;
import dev.hookline.jobs.metrics.HourTotals;
import dev.hookline.jobs.metrics.PersonHour;
import dev.hookline.jobs.source.WebhookSource;
import dev.hookline.provider.Metric;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.flink.util.function.BiConsumerWithException;
import org.apache.flink.util.function.SerializableSupplier;
import org.apache.flink.util.function.ThrowingConsumer;

/** Derives the job's state from {@code normalized_events}. If a query fails, the task fails. */
public final class ClickHouseState implements StoredState {
  private static final long serialVersionUID = 1L;

  private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(30);

  private static final String FIRST_DELIVERIES =
      """
      SELECT concat(org, ':', source, ':', event_id) AS identity,
          toUnixTimestamp64Milli(received_at) AS received_ms,
          reinterpretAsInt64(reverse(unhex(substring(content_hash, 1, 16)))) AS hash_prefix, hook_id
      FROM normalized_events FINAL
      WHERE received_at >= now64(3) - toIntervalSecond({ttl_seconds:UInt64})""";

  private static final String HOURS =
      """
      SELECT org, source, person_id, intDiv(toUnixTimestamp64Milli(event_time), 3600000) * 3600000 AS hour_ms,
          toInt64(count()) AS events, sumMap(contributions) AS sums
      FROM normalized_events FINAL
      WHERE late = 0 AND person_id <> '' AND length(contributions) > 0
          AND hour_ms >= toUnixTimestamp64Milli(now64(3)) - {max_age_ms:Int64}
      GROUP BY org, source, person_id, hour_ms""";

  private final String url;
  private final String user;
  private final String password;
  private final String database;
  private final SerializableSupplier<Duration> stateTtl;
  private final Duration lateness;

  /** Creates a reader. It connects to Kafka and ClickHouse only when the state is read. */
  public ClickHouseState(JobConfig config) {
    this(
        config,
        config
            .dedupHorizon()
            .stateTtlFor(WebhookSource.inspector(config.kafka()), config.kafka().topic()));
  }

  /** Creates a reader of the events that were received within the TTL. */
  public ClickHouseState(JobConfig config, SerializableSupplier<Duration> stateTtl) {
    JobConfig.ClickHouse server = config.clickhouse();
    this.url = server.url().toString();
    this.user = server.user();
    this.password = server.password().map(Secret::reveal).orElse("");
    this.database = server.database();
    this.stateTtl = stateTtl;
    this.lateness = config.windows().lateness();
  }

  @Override
  public void forEachFirstDelivery(BiConsumerWithException<String, FirstDelivery, Exception> action)
      throws Exception {
    query(
        FIRST_DELIVERIES,
        Map.of("ttl_seconds", stateTtl.get().toSeconds()),
        row ->
            action.accept(
                row.getString("identity"),
                new FirstDelivery(
                    row.getLong("received_ms"),
                    row.getLong("hash_prefix"),
                    row.getString("hook_id"))));
  }

  @Override
  public void forEachHour(ThrowingConsumer<PersonHour, Exception> action) throws Exception {
    query(
        HOURS,
        Map.of("max_age_ms", stateTtl.get().plus(lateness).toMillis()),
        row -> action.accept(toPersonHour(row)));
  }

  private static PersonHour toPersonHour(GenericRecord row) {
    Map<?, ?> sumsByColumn = (Map<?, ?>) row.getObject("sums");
    Map<Metric, Long> sums = new EnumMap<>(Metric.class);
    for (Metric metric : Metric.values()) {
      Number sum = (Number) sumsByColumn.get(metric.column());
      sums.put(metric, sum == null ? 0 : sum.longValue());
    }
    return new PersonHour(
        row.getString("org"),
        row.getString("source"),
        row.getString("person_id"),
        row.getLong("hour_ms"),
        new HourTotals(row.getLong("events"), sums));
  }

  @SuppressWarnings("try") // Records.close() is declared to throw Exception
  private void query(
      String sql, Map<String, Object> parameters, ThrowingConsumer<GenericRecord, Exception> action)
      throws Exception {
    // With wait_end_of_query, a failed query returns an error status instead of a truncated result.
    QuerySettings settings = new QuerySettings().serverSetting("wait_end_of_query", "1");
    try (Client client =
            new Client.Builder()
                .addEndpoint(url)
                .setUsername(user)
                .setPassword(password)
                .setDefaultDatabase(database)
                .setConnectTimeout(JobConfig.ClickHouse.REQUEST_TIMEOUT.toMillis())
                .setSocketTimeout(QUERY_TIMEOUT.toMillis())
                .build();
        Records rows =
            client
                .queryRecords(sql, parameters, settings)
                .get(QUERY_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      long received = 0;
      for (GenericRecord row : rows) {
        action.accept(row);
        received++;
      }
      // The server buffers the result on disk, and if that disk is full, it omits rows without
      // reporting an error. So compare the number of rows with the server's own count.
      if (received < rows.getResultRows()) {
        throw new IOException(
            "ClickHouse at %s sent an incomplete result (%s of %s rows); check that its disk is not full"
                .formatted(url, received, rows.getResultRows()));
      }
    }
  }
}
