package dev.hookline.tables.typed;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Bodies;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * The models of GitLab, Stripe and Shopify. The payloads are invented, and the last comes first.
 */
class ModelsIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private OrdersTable shop;
  private int events;

  @BeforeEach
  void create(@TempDir Path folder) {
    shop = new OrdersTable(MigratedDatabase.empty(STACK.clickHouse()).writer(), folder);
  }

  @Test
  void gitLab() throws IOException {
    String job =
        """
        {'build_id': 1, 'build_status': '%s', 'build_created_at': '2026-03-02 09:00:00 UTC', 'build_started_at': %s,
         'build_duration': 1.5, 'runner': {'id': 3, 'tags': ['large']}, 'user': {'username': 'ada'}}""";
    gitLab("build", job.formatted("running", "'2026-03-02T09:00:00.000Z'"));
    gitLab("build", job.formatted("pending", "null"));
    gitLab("build", job.formatted("created", "null"));
    String pipeline =
        "{'object_attributes': {'id': 2, 'status': '%s', 'created_at': '2026-03-02 10:00:00 +0100'}}";
    for (String status : List.of("running", "pending", "preparing")) {
      gitLab("pipeline", pipeline.formatted(status));
    }
    String request =
        """
        {'object_attributes': {'id': 3, 'action': '%s', 'state': '%s', 'title': 'Call Ada', 'work_in_progress': false,
          'updated_at': '2026-03-02 09:00:00 UTC'}, 'labels': [{'title': 'bug'}]}""";
    gitLab("merge_request", request.formatted("merge", "merged"));
    gitLab("merge_request", request.formatted("update", "opened"));
    gitLab("merge_request", request.formatted("approved", "opened"));
    gitLab("work_item", request.formatted("close", "closed"));
    gitLab("issue", request.formatted("open", "opened"));

    add("gitlab.build", "gitlab.pipeline", "gitlab.merge_request", "gitlab.issue");

    assertThat(current("gitlab_issues", "state")).containsExactly("closed");

    assertThat(current("gitlab_jobs", "status, runner_tags[1], duration"))
        .containsExactly("running large 1.5");
    assertThat(current("gitlab_pipelines", "status, toHour(created_at)"))
        .containsExactly("running 9");
    assertThat(current("gitlab_merge_requests", "state, labels[1], draft"))
        .containsExactly("merged bug false");
  }

  /** A retried pipeline keeps the finished_at of its last end, and a release has no updated_at. */
  @Test
  void gitLabAfterARetryOrADeletion() throws IOException {
    String pipeline =
        "{'object_attributes': {'id': %d, 'status': '%s', 'created_at': '2026-03-02 09:00:00 UTC', 'finished_at': %s}}";
    String end = "'2026-03-02T09:05:00.100Z'";
    for (int id = 1; id <= 3; id++) {
      gitLab("pipeline", pipeline.formatted(id, "running", end));
      gitLab("pipeline", pipeline.formatted(id, "failed", end));
      gitLab("pipeline", pipeline.formatted(id, "running", null));
    }
    gitLab("pipeline", pipeline.formatted(2, "success", "'2026-03-02T09:09:00.000Z'"));
    gitLab("pipeline", pipeline.formatted(3, "success", "'2026-03-02T09:05:00.900Z'"));
    gitLab("pipeline", pipeline.formatted(4, "success", "'2026-03-02 09:00:00 UTC'"));
    gitLab("pipeline", pipeline.formatted(4, "running", null));
    gitLab("pipeline", pipeline.formatted(5, "pending", null));
    gitLab("pipeline", pipeline.formatted(5, "skipped", null));
    String job =
        "{'build_id': %d, 'build_status': '%s', 'build_created_at': '2026-03-02 09:00:00 UTC'}";
    gitLab("build", job.formatted(1, "pending"));
    for (int id = 1; id <= 2; id++) {
      gitLab("build", job.formatted(id, "skipped"));
      gitLab("build", job.formatted(id, "created"));
    }
    String release = "{'id': %d, 'action': '%s', 'created_at': '2024-03-02 09:00:00 UTC'}";
    gitLab("release", release.formatted(1, "delete"));
    for (int id = 1; id <= 2; id++) {
      gitLab("release", release.formatted(id, "update"));
      gitLab("release", release.formatted(id, "create"));
    }

    add("gitlab.pipeline", "gitlab.build", "gitlab.release");

    assertThat(
            List.of(
                current("gitlab_pipelines", "status"),
                current("gitlab_jobs", "status"),
                current("gitlab_releases", "id, action")))
        .containsExactly(
            List.of("running", "success", "success", "success", "pending"),
            List.of("pending", "skipped"),
            List.of("2 update"));
  }

  @Test
  void stripeInTwoVersionsOfItsApi() throws IOException {
    String invoice =
        "{'data': {'object': {'id': '%s', 'status': '%s', 'total': 1900, 'customer_email': 'ada@example.org', 'due_date': null, %s}}}";
    String newer = "'parent': {'subscription_details': {'subscription': 'sub_1'}}";
    custom("stripe", "invoice.paid", invoice.formatted("in_1", "paid", newer));
    custom("stripe", "invoice.finalized", invoice.formatted("in_1", "open", newer));
    custom(
        "stripe", "invoice.created", invoice.formatted("in_2", "draft", "'subscription': 'sub_2'"));
    custom("stripe", "invoice.deleted", invoice.formatted("in_3", "draft", "'parent': null"));
    custom("stripe", "invoice.created", invoice.formatted("in_3", "draft", "'parent': null"));
    custom(
        "stripe",
        "customer.subscription.deleted",
        """
        {'data': {'object': {'id': 'sub_1', 'status': 'canceled', 'items': {'data': [
          {'quantity': 2, 'current_period_end': 1772442000, 'price': {'id': 'p', 'unit_amount': 500}}]}}}}""");

    custom("stripe", "refund.created", "{'livemode': true, 'data': {'object': {'id': 're_1'}}}");

    add("stripe.invoice", "stripe.subscription", "stripe.refund");

    assertThat(current("stripe_refunds", "livemode")).containsExactly("true");
    assertThat(current("stripe_invoices", "id, status, total, subscription"))
        .containsExactly("in_1 paid 1900 sub_1", "in_2 draft 1900 sub_2");
    assertThat(
            current(
                "stripe_subscriptions",
                "status, quantities[1] * unit_amounts[1], toDate(current_period_end)"))
        .containsExactly("canceled 1000 2026-03-02");
  }

  @Test
  void shopify() throws IOException {
    String order =
        """
        {'id': %d, 'financial_status': '%s', 'total_price': '0.10', 'updated_at': '2024-03-01T09:00:0%d-05:00', 'note': 'For Ada',
         'customer': null, 'line_items': [{'product_id': null, 'price': '0.05', 'quantity': 2}]}""";
    custom("shopify", "orders/updated", order.formatted(1, "refunded", 2));
    custom("shopify", "orders/paid", order.formatted(1, "paid", 1));
    custom("shopify", "orders/delete", "{'id': 2}");
    custom("shopify", "orders/create", order.formatted(2, "pending", 0));

    add("shopify.orders");

    assertThat(
            current(
                "shopify_orders", "id, financial_status, total_price, prices[1] * quantities[1]"))
        .containsExactly("1 refunded 0.1 0.1");
  }

  private void add(String... names) throws IOException {
    for (String name : names) {
      Model model = Models.named(name).orElseThrow();
      Files.writeString(shop.folder().resolve(model.table() + ".yaml"), ModelFiles.textOf(model));
    }
    assertThat(shop.apply()).doesNotContain("error");
    shop.catchUp(shop.newUpdater());
  }

  /** Also checks that each value has fitted, and that no row names the person. */
  private List<String> current(String table, String columns) {
    assertThat(shop.run("SELECT unfit FROM typed_%s WHERE unfit != ''".formatted(table))).isEmpty();
    assertThat(shop.run("SELECT * FROM migrated_own." + table).toString())
        .doesNotContainIgnoringCase("ada");
    return shop.run("SELECT %s FROM migrated_own.%s_current ORDER BY id".formatted(columns, table));
  }

  private void gitLab(String type, String body) {
    EventIdentity identity = new EventIdentity("acme", "gitlab", "e" + ++events);
    byte[] json = body.replace('\'', '"').getBytes(UTF_8);
    EventLoader rows = new EventLoader(shop.writer());
    rows.add(Bodies.normalize(identity, type, json, Bodies.RECEIVED.plusSeconds(events)), Map.of());
    rows.flush();
  }

  private void custom(String sender, String type, String body) {
    shop.store("custom-" + sender, type, "e" + ++events, 0, events, body.replace('\'', '"'));
  }
}
