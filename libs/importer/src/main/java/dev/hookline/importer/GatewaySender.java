package dev.hookline.importer;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.gateway.DeliveryResponse;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.clients.gateway.WebhookClient;
import dev.hookline.config.Secret;
import java.time.Duration;
import java.util.function.Consumer;

/** Sends one delivery at a time, and retries until the gateway acknowledges it. */
public record GatewaySender(
    WebhookClient client, Secret secret, Sleeper sleeper, Consumer<String> log)
    implements Consumer<OutgoingDelivery> {
  /** With a backoff of 1, 2, 4 … seconds: eight minutes. */
  private static final int MAX_ATTEMPTS = 10;

  @Override
  public void accept(OutgoingDelivery delivery) {
    var request = delivery.request(secret.reveal());
    for (int attempt = 1; ; attempt++) {
      DeliveryResponse response = client.send(request).join();
      if (response.isAcknowledged()) {
        return;
      }
      String problem = "the gateway did not accept " + delivery.identity() + ": " + response.body();
      if (response.isPermanentFailure() || attempt == MAX_ATTEMPTS) {
        throw HooklineException.error(
            problem + "; fix that, then run the same command to continue");
      }
      long seconds = 1L << (attempt - 1);
      log.accept(problem + "; next attempt in " + seconds + " s");
      sleeper.sleepOrFail(Duration.ofSeconds(seconds));
    }
  }
}
