package dev.hookline.bench;

import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.send.WebhookClient;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.gateway.DeliveryResponse;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.provider.github.GitHubProvider;
import java.net.HttpURLConnection;

/** Sends GitHub webhooks to the gateway of a stack, one at a time. */
public final class WebhookSender {

  /** The organisation to which the benchmarks send GitHub webhooks. */
  public static final String ORG = "acme";

  private final WebhookClient gateway;
  private final String secret;

  /** Creates a sender that signs with the installation's secret. */
  public WebhookSender(Installation installation) {
    gateway = new WebhookClient(installation.gateway());
    secret = installation.webhookSecret(ORG, GitHubProvider.NAME, System.getenv());
  }

  /** Sends a webhook, and fails unless the gateway accepts it as a new event. */
  public void send(String eventType, String deliveryId, byte[] body) throws InterruptedException {
    OutgoingDelivery delivery =
        new OutgoingDelivery(
            GitHubProvider.NAME, ORG, eventType, deliveryId, "1", "application/json", body);
    DeliveryResponse response = gateway.send(delivery.request(secret)).join();
    if (response.status() != HttpURLConnection.HTTP_ACCEPTED) {
      throw HooklineException.error("the gateway did not accept an event: " + response);
    }
  }
}
