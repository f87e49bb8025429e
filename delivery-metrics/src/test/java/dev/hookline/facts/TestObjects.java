package dev.hookline.facts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.contract.EventIdentity;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.provider.Bodies;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** Turns deliveries into the objects that ClickHouse would return with FINAL, without a server. */
public final class TestObjects {

  /** The organisation, unless a test names another. */
  public static final String ORG = "acme";

  /** When the first delivery of a case or a history is received. */
  public static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  private static final Path MIGRATIONS =
      Checkout.root().resolve("clickhouse-schema/src/main/resources/migrations");
  private static final Pattern TABLE =
      Pattern.compile(
          "(?m)^(?:CREATE|ALTER) TABLE [^.]*\\.(\\w+)$[^$]*?^(?: +MODIFY )?ORDER BY \\(?([^)\\n]*)");
  private static final Pattern RELATIVE_TIME = Pattern.compile("\\{now([+-]\\d+)}");
  private static final Pattern PADDING = Pattern.compile("\\{pad (\\d+)}");
  private static final DateTimeFormatter GITLAB_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Map<String, List<String>> KEYS = sortingKeys();

  /** A webhook with a JSON body. Equal deliveries are duplicates of one event. */
  public record Delivery(String source, String eventType, String body, Instant receivedAt) {}

  private TestObjects() {}

  /** Returns the newest objects of {@link #ORG}. Fails if a delivery is rejected. */
  public static List<ModelObject> of(Collection<Delivery> deliveries) {
    return of(ORG, deliveries);
  }

  /** Returns the newest objects of an organisation. Fails if a delivery is rejected. */
  public static List<ModelObject> of(String org, Collection<Delivery> deliveries) {
    return newest(everyVersion(org, deliveries));
  }

  /** Returns a new list of the objects of each delivery, in order. */
  public static List<ModelObject> everyVersion(String org, Collection<Delivery> deliveries) {
    List<ModelObject> objects = new ArrayList<>();
    for (Delivery delivery : deliveries) {
      String eventId = UUID.nameUUIDFromBytes(delivery.toString().getBytes(UTF_8)).toString();
      objects.addAll(
          Bodies.normalize(
                  new EventIdentity(org, delivery.source(), eventId),
                  delivery.eventType(),
                  delivery.body().getBytes(UTF_8),
                  delivery.receivedAt())
              .objects());
    }
    return objects;
  }

  /** Keeps the highest version for each sorting key. Of equal versions, the last one wins. */
  public static List<ModelObject> newest(Collection<? extends ModelObject> objects) {
    Map<List<?>, ModelObject> newest = new LinkedHashMap<>();
    for (ModelObject object : objects) {
      ObjectType type = ObjectTypes.of(object);
      List<String> columns = requireNonNull(KEYS.get(type.table()), type.table());
      newest.merge(
          List.of(type, columns.stream().map(type.row(object)::get).toList()),
          object,
          (a, b) -> Long.compareUnsigned(a.origin().version(), b.origin().version()) > 0 ? a : b);
    }
    return List.copyOf(newest.values());
  }

  /** Returns the objects of one type. */
  public static <T extends ModelObject> List<T> only(
      Class<T> type, Collection<? extends ModelObject> objects) {
    return objects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /**
   * Reads the {@code deliveries} of a case, each with {@code source}, {@code event} and {@code
   * body}. They are received 10 ms apart, from {@link #NOW}. In a body, <code>{now+N}</code> is the
   * time N seconds later, and <code>{pad N}</code> is N letters. Headers are not read.
   */
  public static List<Delivery> readCase(JsonNode testCase) {
    List<Delivery> deliveries = new ArrayList<>();
    for (JsonNode delivery : testCase.required("deliveries")) {
      deliveries.add(delivery(delivery, deliveries.size()));
    }
    return deliveries;
  }

  /** Reads a gzipped file with one delivery in each line. The default source is GitHub. */
  public static List<Delivery> readHistory(Path file) throws IOException {
    List<Delivery> deliveries = new ArrayList<>();
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
        deliveries.add(delivery(JSON.readTree(line), deliveries.size()));
      }
    }
    return deliveries;
  }

  private static Delivery delivery(JsonNode delivery, int index) {
    String body =
        RELATIVE_TIME
            .matcher(delivery.required("body").toString())
            .replaceAll(n -> GITLAB_TIME.format(NOW.plusSeconds(Long.parseLong(n.group(1)))));
    return new Delivery(
        delivery.path("source").asText("github"),
        delivery.required("event").asText().replaceFirst("^(deployment|incident)s$", "$1"),
        PADDING.matcher(body).replaceAll(n -> "x".repeat(Integer.parseInt(n.group(1)))),
        NOW.plusMillis(10L * index));
  }

  private static Map<String, List<String>> sortingKeys() {
    Map<String, List<String>> keys = new HashMap<>();
    try (Stream<Path> files = Files.list(MIGRATIONS)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        Matcher table = TABLE.matcher(Files.readString(file));
        while (table.find()) {
          keys.put(table.group(1), List.of(table.group(2).split(", ", -1)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return keys;
  }
}
