package dev.hookline.worker.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.alerts.DestinationConfig;
import dev.hookline.clients.Backoff;
import dev.hookline.clients.Http;
import dev.hookline.config.Durations;
import dev.hookline.outbox.LeasedMessage;
import dev.hookline.outbox.Message;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.standardwebhooks.StandardWebhooksProvider;
import dev.hookline.reconciler.api.ApiResponse;
import dev.hookline.worker.send.SendOutcome.Result;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.utils.DateUtils;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.io.CloseMode;

/** Posts messages, signed as Standard Webhooks. It follows no redirect and does not retry. */
public final class HttpDestination implements Destination {
  private static final Backoff RATE_LIMIT_BACKOFF =
      new Backoff(Duration.ofMinutes(1), RetrySchedule.MAX_BACKOFF);
  private static final int MAX_RESPONSE_BYTES = 16 * 1024;
  private static final Duration PACE = Duration.ofSeconds(1);
  private static final StandardWebhooksProvider SIGNER = new StandardWebhooksProvider();

  /** An empty segment, "." or "..". A server would resolve it to another resource. */
  private static final Pattern INVALID_SEGMENT = Pattern.compile("/\\.{0,2}(/|$)");

  private final DestinationConfig config;
  private final String url;
  private final CloseableHttpClient client;
  private final ExecutorService threads;

  /** Creates a destination that connects on its first message. */
  public HttpDestination(DestinationConfig config) {
    this(config, SystemDefaultDnsResolver.INSTANCE);
  }

  HttpDestination(DestinationConfig config, DnsResolver dns) {
    this.config = config;
    url = config.url().orElseThrow().reveal();
    threads = Executors.newFixedThreadPool(config.concurrency());
    client =
        HttpClients.custom()
            .setConnectionManager(connectionPool(config, dns))
            .setUserAgent("Hookline")
            .disableRedirectHandling()
            .disableAutomaticRetries()
            .disableCookieManagement()
            .disableContentCompression()
            .build();
  }

  private static PoolingHttpClientConnectionManager connectionPool(
      DestinationConfig config, DnsResolver dns) {
    Http1Config headerLimits =
        Http1Config.custom().setMaxLineLength(MAX_RESPONSE_BYTES).setMaxHeaderCount(100).build();
    ConnectionConfig timeouts =
        ConnectionConfig.custom()
            .setConnectTimeout(config.timeout().toMillis() / 2, TimeUnit.MILLISECONDS)
            // A request on a dead connection would have an unknown outcome.
            .setValidateAfterInactivity(200, TimeUnit.MILLISECONDS)
            .setTimeToLive(1, TimeUnit.MINUTES)
            .build();
    boolean publicOnly = config.network() == DestinationConfig.Network.PUBLIC;
    return PoolingHttpClientConnectionManagerBuilder.create()
        .setDnsResolver(publicOnly ? new PublicDnsResolver(dns) : dns)
        .setConnectionFactory(
            ManagedHttpClientConnectionFactory.builder().http1Config(headerLimits).build())
        .setMaxConnTotal(config.concurrency())
        .setMaxConnPerRoute(config.concurrency())
        .setDefaultConnectionConfig(timeouts)
        .build();
  }

  @Override
  public int capacity() {
    return config.isPaced() ? 1 : config.concurrency();
  }

  @Override
  public CompletableFuture<SendOutcome> send(LeasedMessage message) {
    if ((url.contains("{subject}") && message.subject().matches("\\.{0,2}"))
        || INVALID_SEGMENT.matcher(pathOf(message)).find()) {
      return CompletableFuture.completedFuture(
          Result.REJECTED.because("this subject or url_path cannot be part of a URL"));
    }
    HttpPost request = request(message);
    boolean hasOwnUrl = url.contains("{subject}") || !pathOf(message).isEmpty();
    CompletableFuture<SendOutcome> outcome = new CompletableFuture<>();
    AtomicReference<SendOutcome> outcomeSoFar = new AtomicReference<>();
    threads.execute(
        () -> outcome.complete(post(request, message.attempts(), hasOwnUrl, outcomeSoFar)));
    return outcome
        .orTimeout(config.timeout().toMillis(), TimeUnit.MILLISECONDS)
        .exceptionally(
            timeout -> {
              request.cancel();
              return Objects.requireNonNullElse(
                  outcomeSoFar.get(),
                  Result.UNKNOWN.because(
                      "no response within " + Durations.format(config.timeout())));
            })
        .thenApply(result -> config.isPaced() ? result.pausingAtLeast(PACE) : result);
  }

  private HttpPost request(LeasedMessage message) {
    String subject = URLEncoder.encode(message.subject(), UTF_8).replace("+", "%20");
    String base = url.replace("{subject}", subject);
    String path = pathOf(message);
    HttpPost request = new HttpPost(path.isEmpty() ? base : base.replaceFirst("/$", "") + path);
    config
        .headers()
        .forEach((name, value) -> value.ifPresent(text -> request.setHeader(name, text.reveal())));
    OutgoingWebhook webhook =
        new OutgoingWebhook("", message.id().toString(), "", message.body(), Instant.now());
    request.setHeader("Idempotency-Key", "\"" + message.id() + "\"");
    request.setHeader("webhook-id", message.id());
    request.setHeader("webhook-timestamp", webhook.sentAt().getEpochSecond());
    String signatures =
        config.secrets().stream()
            .flatMap(Optional::stream)
            .map(secret -> SIGNER.sign(webhook, secret).get("webhook-signature"))
            .collect(Collectors.joining(" "));
    if (!signatures.isEmpty()) {
      request.setHeader("webhook-signature", signatures);
    }
    request.setEntity(new ByteArrayEntity(message.body(), ContentType.APPLICATION_JSON));
    return request;
  }

  /**
   * Sends the request. The status determines the outcome, even if the response body never ends.
   * Only GitHub's secondary rate limit needs the body to be recognised.
   */
  private SendOutcome post(
      HttpPost request,
      int attempts,
      boolean hasOwnUrl,
      AtomicReference<SendOutcome> outcomeSoFar) {
    try (ClassicHttpResponse response = client.executeOpen(null, request, null)) {
      outcomeSoFar.set(outcome(parse(response, new byte[0]), attempts, hasOwnUrl));
      if (response.getEntity() != null) {
        byte[] body = response.getEntity().getContent().readNBytes(MAX_RESPONSE_BYTES);
        outcomeSoFar.set(outcome(parse(response, body), attempts, hasOwnUrl));
        if (body.length == MAX_RESPONSE_BYTES) {
          request.cancel();
        }
      }
      return outcomeSoFar.get();
    } catch (UnknownHostException | SSLHandshakeException | SSLPeerUnverifiedException e) {
      return Result.FAILED.because("no connection: " + e.getMessage());
    } catch (ConnectException | ConnectTimeoutException | NoRouteToHostException e) {
      return Result.FAILED.because("no connection");
    } catch (IOException | RuntimeException e) {
      return Objects.requireNonNullElse(
          outcomeSoFar.get(),
          Result.UNKNOWN.because("no valid response: " + e.getClass().getSimpleName()));
    }
  }

  private static ApiResponse parse(ClassicHttpResponse response, byte[] body) {
    Map<String, String> headers = new HashMap<>();
    for (Header header : response.getHeaders()) {
      headers.putIfAbsent(header.getName().toLowerCase(Locale.ROOT), header.getValue());
    }
    return ApiResponse.of(new Http.Response(response.getCode(), headers, new String(body, UTF_8)));
  }

  private static String pathOf(LeasedMessage message) {
    return message.headers().getOrDefault(Message.URL_PATH, "");
  }

  /** If the message has its own URL, an error about that URL says nothing about other messages. */
  private static SendOutcome outcome(ApiResponse response, int attempts, boolean hasOwnUrl) {
    int status = response.status();
    boolean isLimited =
        (status == 403 || status == 429)
            && (response.isRateLimited() || response.headers().containsKey("retry-after"));
    Result result =
        switch (status) {
          case 400, 409, 413, 422 -> Result.REJECTED;
          case 301, 307, 403, 404 -> hasOwnUrl && !isLimited ? Result.REJECTED : Result.FAILED;
          case 410 -> hasOwnUrl ? Result.REJECTED : Result.GONE;
          default ->
              switch (status / 100) {
                case 2 -> Result.CONFIRMED;
                // A server, or a proxy in front of it, can fail after the message was stored.
                case 5 -> Result.UNKNOWN;
                default -> Result.FAILED;
              };
        };
    return new SendOutcome(result, "HTTP " + status, pause(response, isLimited, attempts));
  }

  /**
   * Returns how long the destination must get no request. The order is that of GitHub's guide:
   * Retry-After, the reset of an exhausted limit, or else a minute that doubles with each attempt.
   */
  private static Duration pause(ApiResponse response, boolean isLimited, int attempts) {
    Instant now = response.date().orElseGet(Instant::now);
    String retryAfter = response.headers().get("retry-after");
    if (retryAfter != null) {
      return isLimited || response.status() / 100 == 5
          ? retryAfter(retryAfter, now)
          : Duration.ZERO;
    }
    Duration backoff = isLimited ? RATE_LIMIT_BACKOFF.after(attempts + 1) : Duration.ZERO;
    return Collections.min(
        List.of(response.retryAfter(now).orElse(backoff), RetrySchedule.MAX_BACKOFF));
  }

  /** Reads seconds or a date. The result is between zero and the maximum backoff. */
  static Duration retryAfter(String value, Instant now) {
    Instant date = Objects.requireNonNullElse(DateUtils.parseStandardDate(value), now);
    double seconds =
        value.matches("\\d+")
            ? Double.parseDouble(value)
            : date.getEpochSecond() - now.getEpochSecond();
    return Duration.ofSeconds(
        Math.max(0, Math.min((long) seconds, RetrySchedule.MAX_BACKOFF.toSeconds())));
  }

  @Override
  public void close() {
    threads.shutdownNow();
    client.close(CloseMode.IMMEDIATE);
  }
}
