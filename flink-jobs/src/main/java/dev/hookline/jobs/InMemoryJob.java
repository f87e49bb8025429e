package dev.hookline.jobs;

import static java.util.stream.Collectors.joining;

import dev.hookline.config.Settings;
import dev.hookline.contract.OfflineJob;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.jobs.decode.DecodeWebhook;
import dev.hookline.jobs.dedup.InMemoryDeduplication;
import dev.hookline.jobs.metrics.Contribution;
import dev.hookline.jobs.metrics.HourTotals;
import dev.hookline.jobs.metrics.PersonHour;
import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.jobs.rows.EventRows;
import dev.hookline.jobs.rows.HourRows;
import dev.hookline.jobs.rows.ObjectRows;
import dev.hookline.jobs.rows.RejectRows;
import dev.hookline.jobs.source.KafkaRecord;
import dev.hookline.model.ObjectTypes;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.RowMapper;
import dev.hookline.sink.clickhouse.RowValidator;
import dev.hookline.sink.clickhouse.TableSchema;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Calls the steps of {@link WebhookPipeline} one after another, for {@code hookline check}. */
public final class InMemoryJob implements OfflineJob {

  @Override
  public Map<String, byte[]> run(
      List<WebhookRecord> records, Path settings, Map<String, String> environment) {
    JobConfig config = Settings.load(settings, JobConfig.class, environment);
    DecodeWebhook decoder =
        new DecodeWebhook(
            new WebhookNormalizer(config.lateness()),
            config.hasHourlyActivity(),
            WebhookPipeline.REJECTS);
    InMemoryDeduplication deduplication = new InMemoryDeduplication();
    List<EncodedEvent> events = new ArrayList<>();
    List<Reject> rejects = new ArrayList<>();
    long offset = 0;
    for (WebhookRecord record : records) {
      long time = record.receivedAt().toEpochMilli();
      decoder.decode(
          new KafkaRecord(Topics.WEBHOOK_EVENTS, 0, offset++, time, RecordCodec.encode(record)),
          event -> deduplication.process(event, events::add, rejects::add),
          rejects::add);
    }
    Map<String, byte[]> inserts = new HashMap<>();
    add(inserts, EventRows.TABLE, EventRows.SCHEMA, events.stream().map(EncodedEvent::row));
    add(
        inserts,
        RejectRows.TABLE,
        RejectRows.SCHEMA,
        encode(rejects, RejectRows.SCHEMA, RejectRows::write));
    add(
        inserts,
        HourRows.TABLE,
        HourRows.SCHEMA,
        encode(hours(events), HourRows.SCHEMA, HourRows::write));
    for (var type : ObjectTypes.all()) {
      Stream<byte[]> rows =
          events.stream()
              .flatMap(event -> event.objects().stream())
              .filter(object -> object.table().equals(type.table()))
              .map(EncodedEvent.ObjectRow::row);
      add(inserts, type.table(), ObjectRows.mapping(type).schema(), rows);
    }
    return inserts;
  }

  private static List<PersonHour> hours(List<EncodedEvent> events) {
    Map<List<Object>, PersonHour> hours = new HashMap<>();
    for (EncodedEvent event : events) {
      Contribution one = event.contribution();
      if (one != null) {
        hours.compute(
            List.of(one.org(), one.source(), one.personId(), one.hour()),
            (key, before) -> {
              HourTotals totals = before == null ? HourTotals.NONE : before.totals();
              return new PersonHour(
                  one.org(), one.source(), one.personId(), one.hour(), totals.plus(one.amounts()));
            });
      }
    }
    return List.copyOf(hours.values());
  }

  private static <T> Stream<byte[]> encode(List<T> rows, TableSchema schema, RowMapper<T> mapper) {
    return rows.stream().map(RowValidator.of(schema, mapper, EventRows.MAX_BLOCK_BYTES)::encode);
  }

  private static void add(
      Map<String, byte[]> inserts, String table, TableSchema schema, Stream<byte[]> rows) {
    ByteArrayOutputStream block = new ByteArrayOutputStream();
    rows.forEachOrdered(block::writeBytes);
    if (block.size() > 0) {
      String columns = schema.columns().stream().map(Column::name).collect(joining("`, `"));
      inserts.put(table + " (`" + columns + "`)", block.toByteArray());
    }
  }
}
