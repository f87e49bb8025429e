package dev.hookline.gateway.metrics;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.contract.RefusedDelivery;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Provider;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.provider.json.Fields;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the last refused deliveries in memory, without their bodies. Those with a valid signature
 * have a list of their own, so that a stranger's flood cannot push them out. Thread-safe.
 */
public final class RefusalLog {

  private static final int CAPACITY = 200;
  private static final int MAX_TEXT_LENGTH = 255;

  /** Bounds what a stranger can make the gateway parse. */
  private static final int MAX_PARSED_BYTES = 1 << 20;

  private final String run = UUID.randomUUID().toString();
  private final Deque<RefusedDelivery> signed = new ArrayDeque<>();
  private final Deque<RefusedDelivery> unsigned = new ArrayDeque<>();
  private long total;
  private volatile BiFunction<String, String, Optional<Provider>> providers =
      (org, source) -> Optional.empty();
  private volatile Predicate<String> hasSecret = text -> false;

  /** Sets how to find the provider of an organisation's source, and a secret within a text. */
  public void configure(
      BiFunction<String, String, Optional<Provider>> providers, Predicate<String> hasSecret) {
    this.providers = providers;
    this.hasSecret = hasSecret;
  }

  /** Adds a delivery if the response refuses it. Its body is empty if it was not read. */
  public void record(Delivery delivery, WebhookResponse response, boolean isSigned) {
    if (response.status() < 400) {
      return;
    }
    Optional<Provider> provider = providers.apply(delivery.org(), delivery.source());
    Optional<String> id = delivery.headers().deliveryId();
    Optional<String> type = delivery.headers().eventType();
    if (provider.isPresent()) {
      Fields fields = fields(provider.get(), delivery);
      id = provider.get().statedId(delivery.headers(), fields);
      type = provider.get().statedType(delivery.headers(), fields);
    }
    synchronized (this) {
      Deque<RefusedDelivery> list = isSigned ? signed : unsigned;
      if (list.size() == CAPACITY) {
        list.removeFirst();
      }
      // A URL that is not configured is left out, because it may hold a token.
      list.addLast(
          new RefusedDelivery(
              ++total,
              delivery.receivedAt().toString(),
              provider.isPresent() ? delivery.org() : "",
              provider.isPresent() ? delivery.source() : "",
              bounded(type.orElse(delivery.urlEventType())),
              bounded(id.orElse("")),
              response.status(),
              response.label(),
              response.fields().path("title").asText(),
              isSigned));
    }
  }

  /**
   * Returns the refusals in their order. Secrets are looked for only here, because the time of that
   * comparison must not reach a stranger.
   *
   * @param after as {@code RUN:NUMBER}, to leave out the refusals up to that one if the run is this
   */
  public RefusedDelivery.Page read(String after) {
    long seen =
        after.matches(run + ":\\d{1,18}") ? Long.parseLong(after.substring(run.length() + 1)) : 0;
    List<RefusedDelivery> all;
    long last;
    synchronized (this) {
      all = Stream.concat(signed.stream(), unsigned.stream()).toList();
      last = total;
    }
    return new RefusedDelivery.Page(
        run,
        last,
        all.stream()
            .filter(one -> one.number() > seen)
            .sorted(Comparator.comparingLong(RefusedDelivery::number))
            .map(
                one ->
                    new RefusedDelivery(
                        one.number(),
                        one.receivedAt(),
                        one.org(),
                        one.source(),
                        withoutSecret(one.type()),
                        withoutSecret(one.id()),
                        one.status(),
                        one.reason(),
                        one.summary(),
                        one.signed()))
            .toList());
  }

  /**
   * A description cannot redact the id or the type, but in a batch they are those of an element.
   */
  private static Fields fields(Provider provider, Delivery delivery) {
    if (delivery.body().length == 0
        || delivery.body().length > MAX_PARSED_BYTES
        || provider.description().each().isPresent()) {
      return new Fields();
    }
    try {
      return FieldReader.parse(
              ContentType.JSON, delivery.body(), provider.gatewayFields(delivery.headers()))
          .fields();
    } catch (MalformedBodyException e) {
      return new Fields();
    }
  }

  /** Keeps no part of a longer text, because a part of a secret would not be recognised. */
  private static String bounded(String text) {
    return text.length() > MAX_TEXT_LENGTH ? "(too long)" : text;
  }

  private String withoutSecret(String text) {
    return hasSecret.test(text) ? "(has a secret)" : text;
  }
}
