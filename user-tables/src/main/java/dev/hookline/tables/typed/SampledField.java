package dev.hookline.tables.typed;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/** What the sampled payloads have at one path, and what a draft concludes from that. */
final class SampledField {

  private static final Pattern PRODUCT =
      Pattern.compile("(^|_)(lines?|items?|products?|plans?|prices?|variants?)(_|$)");
  private static final Pattern KEPT_KEY =
      Pattern.compile("(.*_)?(ids?|uuid|sku|currency|currency_code|status|state|type|kind)");
  private static final Pattern FREE_TEXT_KEY =
      Pattern.compile("(.*_)?(title|body|description|message|summary|content|diff|variables)");

  /** The ids that Stripe and others put into fields such as {@code customer}. */
  private static final Pattern PREFIXED_ID =
      Pattern.compile("[a-z]{2,8}_(?=.*[A-Z0-9])[A-Za-z0-9]+");

  final String path;

  /** The keys of the path in snake_case, without the *. */
  final List<String> keys;

  final Set<ValueKind> kinds = EnumSet.noneOf(ValueKind.class);
  int values;
  private int eventIds;
  private int eventTypes;
  private int prefixedIds;
  private boolean hasPersonalValue;
  private boolean lacksOffset;

  /** Is equal for two fields that have equal values in each payload. */
  private long fingerprint;

  SampledField(String path, List<String> keys) {
    this.path = path;
    this.keys = keys;
  }

  /** Returns {@code source_ip} for {@code sourceIP}, {@code $source_ip} and {@code Source IP}. */
  static String toSnakeCase(String key) {
    return key.replaceAll("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z]{2})", "_")
        .replaceAll("[^\\p{L}\\d]+", "_")
        .replaceAll("^_|_$", "")
        .toLowerCase(Locale.ROOT);
  }

  void add(JsonNode value, String eventId, String eventType) {
    if (value.isNull()) {
      return;
    }
    String text = value.asText();
    ValueKind kind = ValueKind.of(key(), value);
    kinds.add(kind);
    values++;
    eventIds += text.equals(eventId) ? 1 : 0;
    eventTypes += text.equals(eventType) ? 1 : 0;
    prefixedIds += text.length() < 100 && PREFIXED_ID.matcher(text).matches() ? 1 : 0;
    hasPersonalValue = hasPersonalValue || PersonalDataDetector.isPersonalValue(text);
    lacksOffset |= kind == ValueKind.TIME && text.matches(".{11}[\\d:.]+");
    fingerprint = fingerprint * 31 + Objects.hash(eventId, text);
  }

  String key() {
    return keys.get(keys.size() - 1);
  }

  boolean isArray() {
    return PayloadSql.isArray(path);
  }

  boolean isEventId() {
    return values > 0 && eventIds == values && !isArray();
  }

  boolean isEventType() {
    return values > 0 && eventTypes == values && !isArray();
  }

  /** Returns whether it is in the lines of an order or invoice. */
  boolean isLineItem() {
    return isArray() && PRODUCT.matcher(String.join("_", keys.subList(0, keys.size() - 1))).find();
  }

  /** Returns whether it grows with each change of its object. */
  boolean isVersion() {
    return !ValueKind.columnType(kinds).equals("String")
        && key().matches("(date_|last_)?(updated|modified)(_at)?(_gmt|_utc)?|revision");
  }

  /** Returns whether its name says that it is a time in UTC. */
  boolean isUtc() {
    return key().matches(".*_(gmt|utc)");
  }

  /** Returns whether it becomes a time column whose zone is unknown. */
  boolean lacksOffset() {
    return lacksOffset && !isUtc() && ValueKind.columnType(kinds).startsWith("DateTime");
  }

  /** Returns whether it is a text that people group or join by, and that names no person. */
  boolean isKept() {
    return ValueKind.columnType(kinds).equals("String")
        && (KEPT_KEY.matcher(key()).matches() || prefixedIds == values);
  }

  /** Returns whether it could be the key of a table, which shows it to every analyst. */
  boolean isObjectId() {
    return path.matches("(?i)(.*\\.)?id")
        && values > 0
        && Set.of(ValueKind.TEXT, ValueKind.ID, ValueKind.INTEGER).containsAll(kinds)
        && !isArray()
        && !isEventId()
        && !hasPersonalValue;
  }

  /** Returns whether people write it, in a built-in sender such as GitLab. */
  boolean isFreeText() {
    return ValueKind.columnType(kinds).equals("String")
        && keys.stream().anyMatch(FREE_TEXT_KEY.asMatchPredicate());
  }

  /** A field that is sometimes an object counts too, because its column would have all members. */
  boolean mayBePersonal() {
    return hasPersonalValue
        || kinds.contains(ValueKind.CONTAINER)
        || PersonalDataDetector.isPersonalValue(path)
        || (!kinds.equals(Set.of(ValueKind.BOOL)) && PersonalDataDetector.isPersonalPath(keys));
  }

  /**
   * Returns whether this repeats another field, as Shopify's {@code price_set.shop_money.amount}
   * repeats {@code price}. Equal values alone could be chance, so the names must be related too.
   */
  boolean isCopyOf(SampledField other) {
    if (fingerprint != other.fingerprint
        || values != other.values
        || isArray() != other.isArray()) {
      return false;
    }
    boolean extendsName = path.startsWith(other.path + "_") && keys.size() > other.keys.size();
    String money = "\\w+_money\\.";
    return extendsName
        || path.replaceFirst(money, "").equals(other.path.replaceFirst(money, ""))
        || (key().equals("currency_code") && other.key().startsWith("currency"));
  }
}
