package dev.hookline.standalone.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.send.DeliverySource;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.config.FolderListing;
import dev.hookline.config.HashKey;
import dev.hookline.config.HashKeyStore;
import dev.hookline.config.Secret;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.authenticate.Authenticator;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.parse.DeliveryParser;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.provider.gitea.GiteaProvider;
import dev.hookline.secrets.OrganisationConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Turns a test's events into Kafka records with the gateway's parser. It checks no signature. */
record SampleGateway(GatewayConfig config) {

  /** Signs the requests and is the hash key, so a test's hashes are the same on every machine. */
  private static final Secret SECRET = new Secret("HooklineCheckHooklineCheckHookli");

  private static final HashKeyStore HASH_KEY =
      HashKeyStore.of(
          Map.of(
              "HOOKLINE_HASH_KEY",
              SECRET.reveal(),
              "HOOKLINE_HASH_KEY_ID",
              new HashKey(SECRET).id()));

  /** Throws a {@link HooklineException} that names the first event that cannot be stored. */
  List<WebhookRecord> accept(Path test, List<TestFile.Event> events) {
    DeliveryParser parser =
        DeliveryParser.ofSamples(new RecordLimit(config.kafka().maxRecordSize()), HASH_KEY);
    List<WebhookRecord> records = new ArrayList<>();
    long start = System.currentTimeMillis() - events.size();
    for (int i = 0; i < events.size(); i++) {
      String name = "events[" + i + "]";
      try {
        Provider provider = provider(test, events.get(i));
        records.addAll(
            parser
                .parse(
                    new Authenticator.Source(provider, SECRET, Optional.empty()),
                    delivery(provider, test, events.get(i), Instant.ofEpochMilli(start + i)),
                    new InFlightLimiter(1, config.limits().maxInFlightBytes().bytes())
                        .tryEnter()
                        .orElseThrow())
                .records());
      } catch (EarlyResponse e) {
        String detail = e.response().fields().path("detail").asText(e.response().label());
        throw HooklineException.error(name + " is not stored by the gateway: " + detail, e);
      } catch (IOException e) {
        throw HooklineException.error(name + ".file cannot be read: " + e, e);
      } catch (DateTimeParseException e) {
        throw HooklineException.error(
            name + ".receivedAt must be a time such as 2027-01-31T18:00:00Z", e);
      } catch (SettingException | HooklineException e) {
        throw HooklineException.error(name + ": " + e.getMessage().replace("--event", "'type'"), e);
      }
    }
    return records;
  }

  private static Delivery delivery(Provider provider, Path test, TestFile.Event event, Instant now)
      throws IOException {
    JsonNode json = event.body();
    byte[] body =
        event.file() != null
            ? Files.readAllBytes(test.resolveSibling(event.file()))
            : (json.isTextual() ? json.asText() : json.toString()).getBytes(UTF_8);
    Instant at =
        event.receivedAt() == null ? now : OffsetDateTime.parse(event.receivedAt()).toInstant();
    String org = Objects.requireNonNullElse(event.org(), "acme");
    OutgoingDelivery sent =
        new DeliverySource(provider, org).of(body, event.type(), event.id(), "");
    Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    headers.put("Content-Type", sent.contentType());
    headers.putAll(
        provider.sign(
            new OutgoingWebhook(sent.eventType(), sent.deliveryId(), sent.hookId(), body, at),
            SECRET));
    headers.putAll(Objects.requireNonNullElse(event.headers(), Map.of()));
    if (provider instanceof GiteaProvider) { // or the gateway would record the sample's server
      headers.put(CustomSources.OWN_REQUEST_HEADER, "check");
    }
    boolean hasTypeInUrl = !provider.path(org, sent.eventType()).equals(provider.path(org, ""));
    return new Delivery(
        org,
        provider.name(),
        name -> Optional.ofNullable(headers.get(name)),
        body,
        at,
        hasTypeInUrl ? sent.eventType() : "");
  }

  private Provider provider(Path test, TestFile.Event event) {
    String source = event.source();
    if (source.matches("(?i).*\\." + FolderListing.YAML)) {
      return described(test.resolveSibling(source).normalize());
    }
    String custom = CustomSources.isCustom(source) ? source : CustomSources.PREFIX + source;
    return Providers.find(source)
        .filter(_ -> !CustomSources.isCustom(source))
        .or(() -> configured(custom, event.org()))
        .or(() -> Providers.find(custom))
        .orElseThrow(
            () ->
                new SettingException(
                    "source",
                    "is neither the path of a description nor a sender's name; "
                        + OrganisationConfig.knownSources()));
  }

  private Optional<Provider> configured(String source, @Nullable String org) {
    List<Provider> found =
        config.organisations().entrySet().stream()
            .filter(
                entry ->
                    org == null
                        ? entry.getValue().secrets().containsKey(source)
                        : org.equals(entry.getKey()))
            .flatMap(entry -> entry.getValue().provider(source).stream())
            .toList();
    if (found.stream().map(Provider::description).distinct().count() > 1) {
      throw new SettingException(
          "org", "is missing, and the organisations describe " + source + " differently; set it");
    }
    return found.stream().findFirst();
  }

  /** Reads a description as {@code connect custom} does. */
  static Provider described(Path file) {
    String source =
        CustomSources.PREFIX
            + FolderListing.name(file).replaceFirst("^" + CustomSources.PREFIX, "");
    return Settings.read(
        file,
        keys ->
            new OrganisationConfig(
                    Map.of(),
                    Map.of(source, Settings.of(SourceDescription.class, keys)),
                    Optional.empty())
                .provider(source)
                .orElseThrow());
  }
}
