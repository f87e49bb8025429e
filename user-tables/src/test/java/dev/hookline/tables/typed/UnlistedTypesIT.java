package dev.hookline.tables.typed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.TableUpdater;
import dev.hookline.tables.UnlistedTypes;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The event types that a table with a key lacks. All payloads are invented. */
class UnlistedTypesIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  /** Stores an event for each number from 1, which replaces the # in its payload. */
  private static final String INSERT =
      """
      INSERT INTO normalized_events (org, source, event_type, action, event_id, payload_time, event_time, received_at, version, payload, ingest_block)
      SELECT 'acme', {source:String}, {type:String}, {action:String}, toString(generateUUIDv4()), toDateTime('2024-03-02') + number AS time,
          time, time, 1, replaceAll(replaceAll({payload:String}, '#', toString(number + 1)), '''', '"'), generateUUIDv7()
      FROM numbers({count:UInt8})""";

  private static final String TICKET = "{'data': {'id': #, 'state': 'open', 'subject': 'No #'}}";

  private OrdersTable shop;
  private TableUpdater updater;
  private String source = "custom-desk";

  @BeforeEach
  void create(@TempDir Path folder) {
    shop = new OrdersTable(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
    updater = shop.newUpdater();
  }

  @Test
  void aNewTypeOfTheObjectIsNamedUntilTheFileListsOrIgnoresIt() throws IOException {
    store("ticket.created", 3, TICKET);
    String draft = draft();
    assertThat(unlisted()).isEqualTo(UnlistedTypes.NONE);

    store("ticket.snoozed", 1, TICKET);
    store("ticket.deleted", 1, "{'data': {'id': #}}");
    UnlistedTypes found = unlisted();
    assertThat(found.lines())
        .containsExactly("types: [ticket.created, ticket.snoozed]", "deletedBy: [ticket.deleted]");

    apply(draft + "\n" + found.ignoringLine());
    assertThat(unlisted()).isEqualTo(UnlistedTypes.NONE);
    apply(draft.replace("types: [ticket.created]", String.join("\n", found.lines())));
    assertThat(unlisted()).isEqualTo(UnlistedTypes.NONE);
    assertThat(shop.current("id")).containsExactly("2", "3");
    assertThat(shop.apply(draft + "\nignoredTypes: [ticket.created]"))
        .contains("error", "ignoredTypes");
  }

  @Test
  void aTypeWithSpacesAroundItCanBeListedOrIgnored() throws IOException {
    store("ticket.created", 3, TICKET);
    String draft = draft();
    store(" ticket.snoozed ", 1, TICKET);
    store("ticket.deleted ", 1, TICKET);
    UnlistedTypes found = unlisted();
    assertThat(found.types()).containsExactly(" ticket.snoozed ", "ticket.deleted ");

    apply(draft + "\n" + found.ignoringLine());
    assertThat(unlisted()).isEqualTo(UnlistedTypes.NONE);

    apply(draft.replace("types: [ticket.created]", String.join("\n", found.lines())));
    assertThat(unlisted()).isEqualTo(UnlistedTypes.NONE);
  }

  @Test
  void aRestartFindsTheTypeAgainUnlessItsEventsAreDeleted() throws IOException {
    store("ticket.created", 3, TICKET);
    draft();
    store("ticket.snoozed", 1, TICKET);
    updater = shop.newUpdater();
    assertThat(unlisted().types()).containsExactly("ticket.snoozed");

    shop.run(
        "ALTER TABLE normalized_events DELETE WHERE event_type = 'ticket.snoozed' SETTINGS mutations_sync = 2");
    assertThat(unlisted()).isEqualTo(UnlistedTypes.NONE);
  }

  @Test
  void otherObjectsWithTheSameIdsAndMereReferencesAreNotMissing() throws IOException {
    store("ticket.created", 9, TICKET);
    draft();
    store("article.created", 3, "{'data': {'id': #, 'state': 'draft', 'subject': 'How to #'}}");
    store("user.updated", 3, "{'data': {'id': #, 'role': 'agent'}}");
    store("comment.created", 3, "{'data': {'id': #, 'ticket_id': #, 'body': 'Hello'}}");
    store("ticket.commented", 3, "{'data': {'id': #, 'ticket_id': 7, 'body': 'Hello'}}");
    store("ticket.viewed", 3, "{'data': {'ticket_id': #}}");

    assertThat(unlisted()).isEqualTo(UnlistedTypes.NONE);
  }

  @Test
  void theColumnsDecideIfTheKeyIsNoId() throws IOException {
    store("signup", 3, "{'account': #, 'cents': 10}");
    apply(
        """
        source: custom-desk
        types: [signup]
        key: [account]
        columns: {account: {path: account, type: UInt64}, cents: {path: cents, type: Int64}}""");
    store("pageview", 3, "{'account': #, 'page': '/'}");
    store("quote", 3, "{'account': 10#, 'cents': 20}");
    store("${texts}'{org:String}", 1, "{'account': #}");
    store("upgrade", 1, "{'account': #, 'cents': 20}");

    assertThat(unlisted().types()).containsExactly("upgrade");
  }

  @Test
  void aShippedObjectCanLackAKnownTypeOrANewOne() throws IOException {
    source = "custom-stripe";
    String invoice = "{'data': {'object': {'id': 'in_a#', 'object': 'invoice'}}}";
    store("invoice.paid", 2, invoice);
    apply(
        """
        source: custom-stripe
        types: [invoice.paid]
        key: [id]
        columns: {id: {path: data.object.id, type: String}}""");
    store("invoice.created", 1, invoice);
    store("invoice.reminded", 1, invoice);
    store("invoice.upcoming", 1, "{'data': {'object': {'object': 'invoice'}}}");
    store("charge.succeeded", 1, "{'data': {'object': {'id': 'ch_a#', 'invoice': 'in_a#'}}}");

    assertThat(unlisted().lines())
        .containsExactly("types: [invoice.created, invoice.paid, invoice.reminded]");
  }

  @Test
  void theLineToWriteLetsAClosingStillWinItsSecond() throws IOException {
    String ticket = "{'data': {'id': 'tk_abcdefgh#', 'object': 'ticket'}}";
    store("ticket.created", 2, ticket);
    apply(
        """
        source: custom-desk
        types: [ticket.created, ticket.closed]
        key: [id]
        columns: {id: {path: data.id, type: String}}""");
    store("ticket.tagged", 1, ticket);

    assertThat(unlisted().lines())
        .containsExactly("types: [ticket.created, ticket.tagged, ticket.closed]");
  }

  @Test
  void aBuiltInSenderLacksOnlyTheActionsOfItsObject() throws IOException {
    source = "github";
    String issue = "{'issue': {'id': #}}";
    for (String action : List.of("opened", "closed", "milestoned")) {
      store("issues", action, 1, issue);
    }
    store("issue_comment", "created", 1, issue);
    String draft = draft();
    assertThat(unlisted()).isEqualTo(UnlistedTypes.NONE);

    String narrow = draft.replace(", issues.closed", "");
    apply(narrow);
    assertThat(unlisted().types()).containsExactly("issues.closed");
    apply(narrow + "\nignoredTypes: [issues]");
    assertThat(unlisted()).isEqualTo(UnlistedTypes.NONE);
  }

  private String draft() throws IOException {
    DraftScope scope = DraftScope.ofObject(shop.writer(), source, Optional.empty());
    String draft = TypedTableDraft.of(shop.writer(), scope, List.of());
    apply(draft);
    return draft;
  }

  private void apply(String file) throws IOException {
    assertThat(shop.apply(file)).doesNotContain("error");
  }

  private UnlistedTypes unlisted() {
    return shop.missing(updater).unlistedTypes();
  }

  private void store(String type, int count, String payload) {
    store(type, "", count, payload);
  }

  private void store(String type, String action, int count, String payload) {
    Map<String, Object> values =
        Map.of(
            "source", source, "type", type, "action", action, "count", count, "payload", payload);
    shop.writer().execute(Sql.of(INSERT).bindAll(values));
  }
}
