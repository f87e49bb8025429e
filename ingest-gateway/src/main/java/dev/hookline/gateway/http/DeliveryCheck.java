package dev.hookline.gateway.http;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import dev.hookline.provider.RequestHeaders;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks a delivery before its event is identified. Each check returns the refusal, or empty if the
 * check passes.
 */
final class DeliveryCheck {

  /** While a form is decoded, it needs this many times its size in additional memory. */
  private static final long FORM_COPIES = 2;

  private final Organisations organisations;

  DeliveryCheck(Organisations organisations) {
    this.organisations = organisations;
  }

  Provider provider(Delivery delivery) {
    return Providers.find(delivery.source()).orElseThrow();
  }

  /** Checks that the address exists and that the headers of the signature are well-formed. */
  Optional<Answer> beforeReading(
      String source, String org, RequestHeaders headers, Instant receivedAt) {
    Optional<Provider> provider = Providers.find(source);
    if (provider.isEmpty() || !organisations.accepts(org, source)) {
      return Optional.of(
          Answer.problem(
              Problem.NOT_FOUND,
              "the organisation is not configured for this source; send to"
                  + " /webhooks/{source}/{organisation}, where source is one of "
                  + Providers.names()));
    }
    return provider
        .get()
        .validateSignatureHeaders(headers, receivedAt)
        .map(fault -> Answer.problem(Problem.SIGNATURE, fault));
  }

  /** Verifies the signature of the raw body, then applies the organisation's rate limit. */
  Optional<Answer> verify(Delivery delivery) {
    if (!organisations.verify(provider(delivery), delivery)) {
      return Optional.of(
          Answer.problem(
              Problem.SIGNATURE,
              "the signature does not match this body and any current secret of '"
                  + delivery.org()
                  + "'"));
    }
    return organisations
        .takeToken(delivery.org())
        .map(time -> Answer.tooFast(delivery.org(), time));
  }

  /**
   * Checks Content-Encoding and Content-Type. If both are supported, {@link #contentType} is
   * present.
   */
  Optional<Answer> mediaType(Delivery delivery) {
    String encoding = delivery.headers().first("Content-Encoding").orElse("identity").strip();
    if (!encoding.toLowerCase(Locale.ROOT).equals("identity")) {
      return Optional.of(
          Answer.problem(
              Problem.MEDIA_TYPE,
              "header Content-Encoding is not supported; send the body without an encoding"));
    }
    return contentType(delivery).isPresent()
        ? Optional.empty()
        : Optional.of(
            Answer.problem(
                Problem.MEDIA_TYPE,
                "header Content-Type must be "
                    + ContentType.JSON.wireName()
                    + " or "
                    + ContentType.FORM.wireName()));
  }

  /** Reserves the additional memory for decoding a form. JSON needs none. */
  Optional<Answer> room(Delivery delivery, InFlightBytes.Reservation copies) {
    boolean form = contentType(delivery).equals(Optional.of(ContentType.FORM));
    return !form || copies.grow(FORM_COPIES * delivery.body().length)
        ? Optional.empty()
        : Optional.of(
            Answer.problem(Problem.BUSY, "too many bytes are in flight; send again later"));
  }

  /** Checks that the body holds one JSON object. */
  Optional<Answer> wellFormed(Delivery delivery) {
    try {
      JsonBody.validate(contentType(delivery).orElseThrow(), delivery.body());
      return Optional.empty();
    } catch (MalformedBodyException e) {
      return Optional.of(Answer.problem(Problem.MALFORMED_BODY, e.getMessage()));
    }
  }

  Optional<ContentType> contentType(Delivery delivery) {
    return ContentType.ofHeader(delivery.headers().first("Content-Type").orElse(null));
  }
}
