package dev.hookline.provider;

import dev.hookline.config.Secret;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** A provider whose senders sign the body with a {@link HubSignature}. */
public abstract class HubSignatureProvider implements Provider {

  /** Returns the name of the signature's header; by default that of GitHub. */
  protected String signatureHeader() {
    return "X-Hub-Signature-256";
  }

  @Override
  public Optional<SignatureError> validateSignatureHeaders(
      RequestHeaders headers, Instant receivedAt) {
    return new HubSignature(signatureHeader())
        .validateHeader(headers)
        .map(SignatureError::malformed);
  }

  @Override
  public boolean verifySignature(Delivery delivery, List<Secret> secrets) {
    return new HubSignature(signatureHeader())
        .matches(delivery.headers(), delivery.body(), secrets);
  }
}
