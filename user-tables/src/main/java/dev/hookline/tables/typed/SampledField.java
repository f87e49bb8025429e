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

  private static final Pattern PERSONAL_KEY =
      words(
          "e?mail|phone|mobile|address\\d?|street|zip|postal|postcode|city|ip|user_agent|birth\\w*|notes?|latitude|longitude|iban|last4|ssn|tax_ids?|(first|last|middle|full|given|family|user|nick)_?name|login|token|secret|password|url|pdf|site");
  private static final Pattern PERSONAL_OBJECT =
      words("address(es)?|(billing|client|customer|payment)_details");
  private static final Pattern PRODUCT = words("lines?|items?|products?|plans?|prices?|variants?");
  private static final Pattern KEPT_KEY =
      Pattern.compile("(.*_)?(ids?|uuid|sku|currency|currency_code|status|state|type|kind)");
  private static final Pattern MAIL_ADDRESS = Pattern.compile("[^@\\s]@[\\w-]+\\.\\w");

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
  private boolean hasMailAddress;
  private boolean lacksOffset;

  /** Is equal for two fields that have equal values in each payload. */
  private long fingerprint;

  SampledField(String path, List<String> keys) {
    this.path = path;
    this.keys = keys;
  }

  static String toSnakeCase(String key) {
    return key.replaceAll("(?<=[a-z0-9])(?=[A-Z])|-", "_").toLowerCase(Locale.ROOT);
  }

  private static Pattern words(String alternatives) {
    return Pattern.compile("(^|_)(" + alternatives + ")(_|$)");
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
    hasMailAddress |= MAIL_ADDRESS.matcher(text).find();
    lacksOffset |= kind == ValueKind.TIME && text.matches(".{11}[\\d:.]+") && text.contains("-");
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
        && key().matches("(date_|last_)?(updated|modified)(_at|_gmt)?|revision");
  }

  boolean lacksOffset() {
    return lacksOffset;
  }

  /** Returns whether it is a text that people group or join by, and that names no person. */
  boolean isKept() {
    return ValueKind.columnType(kinds).equals("String")
        && (KEPT_KEY.matcher(key()).matches() || prefixedIds == values);
  }

  boolean mayBePersonal() {
    if (kinds.equals(Set.of(ValueKind.BOOL))) {
      return false;
    }
    List<String> parents = keys.subList(0, keys.size() - 1);
    boolean isName = key().matches("(.*_)?name") && !PRODUCT.matcher(String.join("_", keys)).find();
    return hasMailAddress
        || isName
        || PERSONAL_KEY.matcher(key()).find()
        || parents.stream().anyMatch(PERSONAL_OBJECT.asPredicate().or("note_attributes"::equals));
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
