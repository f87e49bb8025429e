package dev.hookline.chaos.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.chaos.tables.EventSchema;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Verifies that the check of the breakable view can fail. No passing chaos run shows that. */
class BreakableViewIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private ClickHouseClient sql;
  private BreakableView view;

  @BeforeEach
  void create() {
    EmbeddedClickHouse server = STACK.clickHouse();
    URI uri = URI.create(server.httpUrl());
    EventSchema.migrate(
        MigrationSettings.of(
            uri, EmbeddedClickHouse.WRITER, server.writerPassword(), server.analystPassword()));
    // The view's SQL hard-codes the default database.
    sql =
        new ClickHouseClient(
            uri,
            EmbeddedClickHouse.WRITER,
            server.writerPassword(),
            MigrationSettings.DEFAULT_DATABASE);
    view = new BreakableView(sql);
    view.create();
  }

  @AfterEach
  void drop() {
    sql.text("DROP DATABASE " + MigrationSettings.DEFAULT_DATABASE, "TSV");
  }

  @Test
  void reportsTheBlocksThatTheFailingViewMissed() {
    insert("one");
    assertThat(counted()).isEqualTo(1);
    assertThat(view.differingBlocks(List.of())).isZero();

    view.startFailing();
    assertThatThrownBy(() -> insert("two"))
        .isInstanceOf(HooklineException.class)
        .hasMessageContaining("this view is broken on purpose");
    assertThat(rows()).as("rows in the table").isEqualTo(2);
    assertThat(counted()).isEqualTo(1);
    assertThat(view.differingBlocks(List.of())).isEqualTo(1);

    view.stopFailing();
    insert("three");
    assertThat(counted()).isEqualTo(2);
    assertThat(view.differingBlocks(List.of())).as("the missed block stays missing").isEqualTo(1);
  }

  private long counted() {
    return Long.parseLong(sql.text("SELECT sum(events) FROM chaos_counted FINAL", "TSV").strip());
  }

  private long rows() {
    return Long.parseLong(sql.text("SELECT count() FROM normalized_events", "TSV").strip());
  }

  /** Inserts a block of one row. */
  private void insert(String id) {
    sql.text(
        "INSERT INTO normalized_events (event_type, event_id, event_time, received_at,"
            + " ingest_block) VALUES ('push', '%s', now(), now(), '%s')"
                .formatted(id, UUID.randomUUID()),
        "TSV");
  }
}
