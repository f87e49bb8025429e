package dev.hookline.importer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.reconciler.GitHubReconciler;
import dev.hookline.reconciler.HookCompleteness;
import dev.hookline.reconciler.ReconcileResult;
import dev.hookline.simulator.organisation.Webhook;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests that reconciling does not redeliver an imported event, which would count twice because the
 * import gives it a different id.
 */
class ReconcileAfterImportIT extends SmallOrganisation {
  @Test
  void anImportedEventIsNotRedelivered() throws IOException {
    deliver(503, false);
    api.sleep(Duration.ofMinutes(5));
    assertThat(run(plan()).sent()).isOne();
    Webhook later = deliver(503, false);

    reconcileAfter(11);

    assertThat(api.hooks.requested).containsExactly(later);
    assertThat(completeness().missing()).isOne();
  }

  @Test
  void anImportedMembersRemovalIsRedelivered() throws IOException {
    var team = acme.team("core");
    team.add(ada, daysAgo(9));
    shop.issue(ada, api.now().minusSeconds(120), "Bug");
    assertThat(run(plan()).sent()).isEqualTo(2);
    team.remove(ada, api.now());
    api.hooks.attempt(webhooks.get(2), 503);

    assertThat(reconcileAfter(11).redelivered()).isOne();
  }

  /** Creates an event whose first delivery attempt got the given HTTP status. */
  private Webhook deliver(int status, boolean stored) {
    shop.issue(ada, api.now(), "Bug");
    Webhook webhook = webhooks.get(webhooks.size() - 1);
    api.hooks.attempt(webhook, status);
    if (stored) {
      receive(webhook, api.now());
    }
    return webhook;
  }

  private ReconcileResult reconcileAfter(long minutes) {
    api.hooks.org = org;
    api.sleep(Duration.ofMinutes(minutes));
    database.events().flush();
    return new GitHubReconciler(api.client(line -> {}), org, database.writer(), api).run(List.of());
  }

  private HookCompleteness completeness() {
    return HookCompleteness.read(database.writer()).stream()
        .filter(hook -> hook.org().equals(org))
        .findFirst()
        .orElseThrow();
  }
}
