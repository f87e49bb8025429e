package dev.hookline.importer;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.gateway.DeliveryResponse;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.clients.gateway.WebhookClient;
import dev.hookline.config.Secret;
import java.time.Duration;
import java.util.function.Consumer;

/** Sends one delivery at a time, until the gateway has acknowledged it. */
public record GatewaySender(
    WebhookClient client, Secret secret, Sleeper sleeper, Consumer<String> notes)
    implements Consumer<OutgoingDelivery> {
  /** With pauses of 1, 2, 4 … seconds: eight minutes. */
  private static final int MAX_ATTEMPTS = 10;

  @Override
  public void accept(OutgoingDelivery delivery) {
    var request = delivery.request(secret.reveal());
    for (int attempt = 1; ; attempt++) {
      DeliveryResponse answer = client.send(request).join();
      if (answer.isAcknowledged()) {
        return;
      }
      String problem = "the gateway did not accept " + delivery.identity() + ": " + answer.body();
      if (answer.isPermanentFailure() || attempt == MAX_ATTEMPTS) {
        throw HooklineException.error(
            problem + "; fix that, then run the same command to continue");
      }
      long seconds = 1L << (attempt - 1);
      notes.accept(problem + "; next attempt in " + seconds + " s");
      sleeper.sleepOrFail(Duration.ofSeconds(seconds));
    }
  }
}
