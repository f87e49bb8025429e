package dev.hookline.jobs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Identification.Identified;
import dev.hookline.provider.Providers;
import dev.hookline.provider.custom.CustomSources;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Deliveries of all providers with extreme lengths, counts, numbers, dates, depths and types. A
 * mutant depends only on its number. The valid bodies are in {@code seeds.jsonl}.
 */
final class Mutants {

  private static final Instant RECEIVED = Instant.parse("2026-11-04T00:00:00Z");
  private static final List<JsonNode> SEEDS = readSeeds();

  /** Stands for bytes that are not UTF-8, until the body is encoded. */
  private static final String NOT_UTF8 = "<not UTF-8>";

  private static final List<String> INVALID_BYTES =
      List.of("\355\240\200", "\300\200", "\377", "\364\220\200\200", "\342\202");

  private static final List<String> VALUES =
      List.of(
          """
          null true false {} [] [[]] [null,1,"a",{}] "" {"id":-1}
          0 -1 -0 1.5 1e400 2147483648 4102444800 4102444800000 4398046511104
          9223372036854775807 9223372036854775808 -9223372036854775808 18446744073709551616
          1234567890123456789012345 "-1" "9223372036854775807" "0000000000000000000"
          "0000-00-00T00:00:00Z" "0001-01-01T00:00:00Z" "1899-12-31T23:59:59Z"
          "1970-01-01T00:00:00Z" "1970-01-01T00:00:00+18:00" "2026-02-30T00:00:00Z"
          "2099-12-31T23:59:59.999999999Z" "2100-01-01T00:00:00Z" "2300-01-01T00:00:00Z"
          "9999-12-31T23:59:59.999-0800" "+999999999-12-31T23:59:59Z" "9999-12-31" "1970-01-01"
          "\\u0000" "\\ud83d" "a\\ude00b" "\\n" "/" "refs/heads/" "refs/tags/"
          """
              .strip()
              .split("\\s+"));

  private static final List<String> FILLERS =
      List.of("x", "0", "€", "😀", "\\ud83d", "\\u0000", "a/", "\\n", "AB-1 ", "(#1)", NOT_UTF8);
  private static final List<Integer> LENGTHS = List.of(127, 255, 299, 1365, 4096, 4097, 300_000);
  private static final List<Integer> COUNTS = List.of(101, 2049, 8000, 200_000);
  private static final List<Integer> DEPTHS = List.of(JsonBody.MAX_DEPTH - 8, 100_000);

  /** A value of a body, and how to replace it. */
  private record Slot(JsonNode value, Consumer<JsonNode> replace) {}

  private Mutants() {}

  /** Returns the valid deliveries. */
  static List<WebhookRecord> seeds() {
    return IntStream.range(0, SEEDS.size())
        .mapToObj(i -> record(i, ContentType.JSON, SEEDS.get(i).get("body").toString()))
        .toList();
  }

  /**
   * Returns a mutant. Its event id is its number.
   *
   * @param maxArrayBytes the size up to which an array's element is repeated
   */
  static WebhookRecord of(int number, int maxArrayBytes) {
    Random random = new Random(new Random(number).nextLong());
    JsonNode body = SEEDS.get(number % SEEDS.size()).get("body").deepCopy();
    for (int i = random.nextInt(4); i >= 0; i--) {
      Slot slot = pick(slots(body), random);
      slot.replace().accept(raw(extreme(slot.value(), random)));
    }
    List<Slot> arrays =
        slots(body).stream().filter(at -> at.value().isArray() && !at.value().isEmpty()).toList();
    if (!arrays.isEmpty() && random.nextInt(4) == 0) {
      Slot slot = pick(arrays, random);
      String element = slot.value().get(0).toString();
      int count = Math.min(pick(COUNTS, random), maxArrayBytes / element.getBytes(UTF_8).length);
      slot.replace().accept(raw(Collections.nCopies(count, element).toString()));
    }
    String json = body.toString();
    return json.length() < 1_000_000 && random.nextInt(20) == 0
        ? record(number, ContentType.FORM, "payload=" + URLEncoder.encode(json, UTF_8))
        : record(number, ContentType.JSON, json);
  }

  private static String extreme(JsonNode old, Random random) {
    int kind = random.nextInt(40);
    if (kind == 0) {
      int depth = pick(DEPTHS, random);
      return "[".repeat(depth) + "]".repeat(depth);
    } else if (kind == 1) {
      return "9".repeat(pick(LENGTHS, random));
    } else if (kind < 16) {
      // The old text stays, because a prefix such as refs/heads/ decides whether a value is read.
      String start = old.isTextual() ? old.toString() : "\"\"";
      return start.substring(0, start.length() - 1)
          + pick(FILLERS, random).repeat(pick(LENGTHS, random))
          + '"';
    }
    return pick(VALUES, random);
  }

  private static List<Slot> slots(JsonNode node) {
    List<Slot> slots = new ArrayList<>();
    if (node instanceof ObjectNode object) {
      object
          .fieldNames()
          .forEachRemaining(
              name -> slots.add(new Slot(node.get(name), to -> object.set(name, to))));
    } else if (node instanceof ArrayNode array) {
      IntStream.range(0, array.size())
          .forEach(i -> slots.add(new Slot(node.get(i), to -> array.set(i, to))));
    }
    node.forEach(child -> slots.addAll(slots(child)));
    return slots;
  }

  private static WebhookRecord record(int number, ContentType type, String text) {
    JsonNode seed = SEEDS.get(number % SEEDS.size());
    byte[] body = text.getBytes(UTF_8);
    if (text.contains(NOT_UTF8)) {
      String invalid = INVALID_BYTES.get(number % INVALID_BYTES.size());
      body = new String(body, ISO_8859_1).replace(NOT_UTF8, invalid).getBytes(ISO_8859_1);
    }
    String source = seed.get("source").asText();
    Identified identified = new Identified("", "hook", "delivery", seed.get("type").asText());
    // The gateway resolves a custom source's values. Unidentified mutants also go to the job.
    if (CustomSources.isCustom(source)
        && Providers.find(source)
                .orElseThrow()
                .identify(
                    new Delivery("acme", source, name -> Optional.empty(), body, RECEIVED), type)
            instanceof Identified resolved) {
      identified = resolved;
    }
    return new WebhookRecord(
        new EventIdentity("acme", source, Integer.toString(number)),
        identified.hookId(),
        identified.deliveryId(),
        identified.eventType(),
        type,
        RECEIVED,
        ContentHash.of(body),
        body,
        identified.eventTime(),
        identified.retriesDiffer(),
        0);
  }

  private static JsonNode raw(String json) {
    return JsonNodeFactory.instance.rawValueNode(new RawValue(json));
  }

  private static <T> T pick(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }

  private static List<JsonNode> readSeeds() {
    try (InputStream in = Mutants.class.getResourceAsStream("seeds.jsonl")) {
      return new ObjectMapper().readerFor(JsonNode.class).<JsonNode>readValues(in).readAll();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
