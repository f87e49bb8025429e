package dev.hookline.gateway.authenticate;

import dev.hookline.config.Secret;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.parse.BodyDecoder;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.SignatureError;
import dev.hookline.provider.api.ApiProvider;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.Redaction;
import dev.hookline.provider.gitea.GiteaProvider;
import dev.hookline.provider.github.GitHubProvider;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Validates a delivery before its event is identified. Each step returns an error response, or
 * empty if the delivery passes.
 */
public final class Authenticator {

  /** While a form is decoded, it needs this many times its size in additional memory. */
  private static final long FORM_DECODING_FACTOR = 2;

  /** The memory that the record of one batch element needs in addition to its payload. */
  private static final long ELEMENT_OVERHEAD_BYTES = 512;

  private final OrganisationRegistry organisations;
  private final BodyTokenFinder bodyTokens =
      new BodyTokenFinder(Math.max(1, Runtime.getRuntime().availableProcessors() / 2));

  public Authenticator(OrganisationRegistry organisations) {
    this.organisations = organisations;
  }

  /** Returns the provider of a URL; empty if the URL is not configured. */
  public Optional<Provider> provider(String org, String source) {
    return organisations.provider(org, source);
  }

  public Provider provider(Delivery delivery) {
    return organisations.provider(delivery.org(), delivery.source()).orElseThrow();
  }

  /** Returns the provider of a URL; empty unless it is a configured custom source. */
  public Optional<CustomProvider> customProvider(String org, String source) {
    return CustomSources.isCustom(source)
        ? provider(org, source).map(CustomProvider.class::cast)
        : Optional.empty();
  }

  /**
   * Checks that the URL is configured and that the signature headers are well-formed. If a custom
   * source authenticates with a token that cannot be in the body, the token is verified here too.
   */
  public Optional<WebhookResponse> validateHeaders(
      String source, String org, RequestHeaders headers, Instant receivedAt) {
    Optional<Provider> provider = organisations.provider(org, source);
    if (source.equals(GitHubProvider.NAME) && headers.first(GiteaProvider.EVENT).isPresent()) {
      return reject(
          Problem.UNIDENTIFIED,
          "this delivery is from Gitea or Forgejo; run 'hookline connect gitea', and send to /webhooks/gitea/"
              + (EventIdentity.isOrg(org) ? org : "{organisation}"));
    }
    if (source.equals(ApiProvider.NAME) && provider.isEmpty()) {
      return reject(
          Problem.NOT_FOUND,
          "the organisation has no token; check the URL, run 'hookline connect api',"
              + " or add one to its secrets.api");
    }
    if (!Providers.all().containsKey(source) && !CustomSources.isCustom(source)) {
      return reject(
          Problem.NOT_FOUND,
          "unknown source; send to /webhooks/{source}/{organisation}, where source is one of "
              + Providers.names()
              + ", or a custom source such as custom-stripe");
    }
    if (provider.isEmpty()) {
      return reject(
          Problem.NOT_FOUND,
          "the organisation has no secret for this source; check the URL, or add one with"
              + " 'hookline connect' or in the gateway's file");
    }
    Optional<SignatureError> error = provider.get().validateSignatureHeaders(headers, receivedAt);
    if (error.isPresent()) {
      return error.map(Authenticator::refuse);
    }
    return CustomSources.isCustom(source)
            && provider.get().usesBearerToken()
            && tokenField(org, source).isEmpty()
        ? authenticate(new Delivery(org, source, headers, new byte[0], receivedAt))
        : Optional.empty();
  }

  private Optional<String> tokenField(String org, String source) {
    return customProvider(org, source).flatMap(provider -> provider.description().tokenField());
  }

  /** Returns whether a source's sender may append this path, such as {@code v1/batch}. */
  public boolean acceptsPathSuffix(String org, String source, String suffix) {
    String path = "/" + (suffix.endsWith("/") ? suffix.substring(0, suffix.length() - 1) : suffix);
    return customProvider(org, source)
        .filter(provider -> provider.description().pathSuffix().contains(path))
        .isPresent();
  }

  private static WebhookResponse refuse(SignatureError error) {
    return WebhookResponse.problem(
        error.isStale() ? Problem.STALE_SIGNATURE : Problem.MISSING_SIGNATURE, error.message());
  }

  /** Returns the maximum size of a body for a configured URL. */
  public int maxBodyBytes(String source, String org) {
    return organisations.maxBodyBytes(org, source);
  }

  /**
   * Returns whether the request could be an unsigned handshake, in which case its body must be read
   * even though {@link #validateHeaders} refuses it.
   */
  public boolean mayBeHandshake(String source, String org, long contentLength) {
    return contentLength > 0
        && customProvider(org, source)
            .filter(provider -> HandshakeResponder.mayBeUnverified(provider, contentLength))
            .isPresent();
  }

  /**
   * Answers an unsigned handshake. If the request could have been one but is not, this applies the
   * header checks that were skipped in order to read its body.
   */
  public Optional<WebhookResponse> answerUnverifiedHandshake(Delivery delivery) {
    String org = delivery.org();
    String source = delivery.source();
    if (!mayBeHandshake(source, org, delivery.body().length)) {
      return Optional.empty();
    }
    Consumer<String> offer = secret -> organisations.offerSecret(delivery, secret);
    return customProvider(org, source)
        .flatMap(provider -> HandshakeResponder.answerUnverified(provider, delivery.body(), offer))
        .or(() -> validateHeaders(source, org, delivery.headers(), delivery.receivedAt()));
  }

  /** Verifies the signature of the raw body, then applies the organisation's rate limit. */
  public Optional<WebhookResponse> verify(Delivery delivery) {
    String org = delivery.org();
    return authenticate(delivery)
        .flatMap(
            refusal ->
                tokenField(org, delivery.source())
                    .map(field -> authenticateByBody(delivery, field, refusal))
                    .orElse(Optional.of(refusal)))
        .or(() -> organisations.takeToken(org).map(time -> WebhookResponse.rateLimited(org, time)));
  }

  /** Verifies the token in the body of a delivery whose headers have led to this refusal. */
  private Optional<WebhookResponse> authenticateByBody(
      Delivery delivery, String field, WebhookResponse refusal) {
    Optional<String> token;
    try {
      token = bodyTokens.find(delivery, field);
    } catch (EarlyResponse e) {
      return Optional.of(e.response());
    }
    if (token.isEmpty()) {
      return delivery.headers().first("Authorization").isPresent()
          ? Optional.of(refusal)
          : reject(
              Problem.MISSING_SIGNATURE,
              "the token is missing; send it in the header Authorization, or in the field '%s' of a JSON body"
                  .formatted(field));
    }
    RequestHeaders onlyToken = name -> token.filter(any -> name.equals(RequestHeaders.QUERY_TOKEN));
    return authenticate(
        new Delivery(
            delivery.org(), delivery.source(), onlyToken, delivery.body(), delivery.receivedAt()));
  }

  private Optional<WebhookResponse> authenticate(Delivery delivery) {
    // A reload may have removed the source while the body was read.
    Optional<Provider> provider = organisations.provider(delivery.org(), delivery.source());
    if (provider.isEmpty() || organisations.verify(provider.get(), delivery).isEmpty()) {
      String mismatch =
          provider.filter(Provider::usesBearerToken).isPresent()
              ? "the token does not match any current secret"
              : "the signature does not match this body and any current secret";
      return reject(Problem.INVALID_SIGNATURE, mismatch + " of '" + delivery.org() + "'");
    }
    return Optional.empty();
  }

  /** Returns the secret with which a verified delivery was signed. */
  public Secret secret(Delivery delivery) {
    return organisations.verify(provider(delivery), delivery).orElseThrow();
  }

  /** Reserves the memory for a batch's records, and counts its elements against the rate limit. */
  public void admitBatch(Delivery delivery, int elements, InFlightLimiter.Permit permit)
      throws EarlyResponse {
    if (!permit.reserve(delivery.body().length + elements * ELEMENT_OVERHEAD_BYTES, elements > 1)) {
      throw new EarlyResponse(WebhookResponse.busy());
    }
    organisations.charge(delivery.org(), Math.max(0, elements - 1)); // verify() took one token
  }

  /**
   * Checks that Content-Encoding and Content-Type are supported. Once this check has passed, {@link
   * #contentType} never returns empty.
   */
  public Optional<WebhookResponse> validateMediaType(Delivery delivery) {
    String encoding = delivery.headers().first("Content-Encoding").orElse("identity").strip();
    boolean isInflated =
        BodyDecoder.isGzip(delivery)
            && customProvider(delivery.org(), delivery.source())
                .filter(CustomProvider::acceptsGzip)
                .isPresent();
    if (!isInflated && !encoding.toLowerCase(Locale.ROOT).equals("identity")) {
      return reject(
          Problem.UNSUPPORTED_MEDIA_TYPE,
          "header Content-Encoding is not supported; send the body without an encoding");
    }
    if (contentType(delivery).isEmpty()) {
      return reject(
          Problem.UNSUPPORTED_MEDIA_TYPE,
          "header Content-Type must be %s or %s"
              .formatted(ContentType.JSON.wireName(), ContentType.FORM.wireName()));
    }
    return Optional.empty();
  }

  /** Applies the provider's own rules for a body. */
  public Optional<WebhookResponse> validateBody(Delivery delivery) {
    return provider(delivery)
        .validateBody(delivery, contentType(delivery).orElseThrow())
        .map(error -> WebhookResponse.problem(Problem.INVALID_REPORT, error));
  }

  /** Reserves the additional memory for decoding a form, and for a redacted copy. */
  public Optional<WebhookResponse> reserveBuffer(Delivery delivery, InFlightLimiter.Permit permit) {
    boolean form = contentType(delivery).equals(Optional.of(ContentType.FORM));
    long copies = (form ? FORM_DECODING_FACTOR : 0) + (redaction(delivery).isPresent() ? 1 : 0);
    return copies == 0 || permit.reserve(copies * delivery.body().length)
        ? Optional.empty()
        : Optional.of(WebhookResponse.busy());
  }

  /** Returns what is removed from the payloads of the delivery's source; empty if nothing is. */
  Optional<Redaction> redaction(Delivery delivery) {
    return customProvider(delivery.org(), delivery.source()).flatMap(CustomProvider::redaction);
  }

  /** Checks that the body holds one JSON object. */
  public Optional<WebhookResponse> validateJson(Delivery delivery) {
    try {
      JsonBody.validate(contentType(delivery).orElseThrow(), delivery.body());
      return Optional.empty();
    } catch (MalformedBodyException e) {
      String hint =
          CustomSources.isCustom(delivery.source())
              ? "; a batch needs 'each' in the description"
              : "";
      return reject(Problem.MALFORMED_BODY, e.getMessage() + hint);
    }
  }

  /** Checks the signature's timestamp, for providers that put it in the body. */
  public Optional<WebhookResponse> validateTimestamp(Delivery delivery) {
    return provider(delivery)
        .validateTimestamp(delivery, contentType(delivery).orElseThrow())
        .map(Authenticator::refuse);
  }

  private static Optional<WebhookResponse> reject(Problem problem, String detail) {
    return Optional.of(WebhookResponse.problem(problem, detail));
  }

  public Optional<ContentType> contentType(Delivery delivery) {
    return customProvider(delivery.org(), delivery.source())
        .map(provider -> BodyDecoder.contentType(provider, delivery))
        .or(() -> delivery.headers().first("Content-Type").flatMap(ContentType::ofHeader));
  }
}
