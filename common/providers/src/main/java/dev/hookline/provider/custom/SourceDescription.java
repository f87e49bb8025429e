package dev.hookline.provider.custom;

import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How a sender signs and identifies its events, as docs/connect/custom-sources.md describes it. All
 * texts but {@code signed} are {@linkplain Selector selectors}.
 *
 * @param signature where the HMAC is, in hex or base64; or {@code token}
 * @param signed the signed text, with the placeholders {@code {body}}, {@code {timestamp}} and
 *     {@code {id}}
 * @param timestamp when the request was signed; empty if a request may have any age
 * @param milliseconds whether the timestamp has 13 digits; needed if it touches the id in {@code
 *     signed}
 * @param each the path of a batch's elements; {@code .} is the body
 * @param id the parts of the event's id; if it is empty, the id is the hash of type and body
 * @param type the parts of the event's type, which dots join; if it is empty, each event has the
 *     type {@code event}
 * @param time when the event happened; must be equal in every retry
 * @param timeUnit the unit of a numeric time; if it is empty, the size of the number decides
 * @param timeZone the zone of a time without an offset; if it is empty, such a time is unreadable
 * @param retriesDiffer whether another body with a known id is a duplicate, and not a conflict
 * @param echo the field of a handshake, which the response repeats
 * @param handshake the sender whose test of the URL is answered
 */
public record SourceDescription(
    @Setting(example = "header:X-Signature sha256=") String signature,
    @Setting("{body}") String signed,
    Optional<String> timestamp,
    @Setting("false") boolean milliseconds,
    @Setting("sha256") Hash hash,
    @Setting("text") KeyFormat key,
    Optional<String> each,
    @Setting(bracketsOptional = true) List<String> id,
    @Setting(bracketsOptional = true) List<String> type,
    Optional<String> time,
    Optional<EpochUnit> timeUnit,
    Optional<String> timeZone,
    @Setting("false") boolean retriesDiffer,
    Optional<String> echo,
    Optional<HandshakeKind> handshake) {

  static final String BODY = "{body}";
  static final String TIMESTAMP = "{timestamp}";
  static final String ID = "{id}";

  private static final String TOKEN = "token";

  private static final Pattern SIGNED =
      Pattern.compile(
          "(\\{id}|\\{timestamp}|[^{}]){0,99}\\{body}(\\{id}|\\{timestamp}|[^{}]){0,99}");

  /** The hash function of the HMAC. */
  public enum Hash {
    SHA256("HmacSHA256", 32),
    SHA1("HmacSHA1", 20);

    final String algorithm;
    final int bytes;

    Hash(String algorithm, int bytes) {
      this.algorithm = algorithm;
      this.bytes = bytes;
    }
  }

  /** How a secret becomes the key of the HMAC. */
  public enum KeyFormat {
    /** The key is the whole secret in UTF-8. */
    TEXT,
    /** The secret is the key in base64, after an optional {@code whsec_}. */
    BASE64
  }

  /** The unit of a time since 1970. */
  public enum EpochUnit {
    SECONDS(0),
    MILLISECONDS(3),
    MICROSECONDS(6),
    NANOSECONDS(9);

    final int fractionDigits;

    EpochUnit(int fractionDigits) {
      this.fractionDigits = fractionDigits;
    }
  }

  /** The senders that test a URL in a way of their own. */
  public enum HandshakeKind {
    META,
    NOTION,
    OKTA,
    WOOCOMMERCE,
    ZOOM
  }

  /** Validates the selectors, and that the keys fit together. */
  public SourceDescription {
    require(
        signature.equals(TOKEN) || Selector.parse("signature", signature).isHeader(),
        "signature",
        "must be a header, such as 'header:X-Signature sha256=', or 'token'");
    require(
        !signature.equals(TOKEN)
            || (signed.equals(BODY) && timestamp.isEmpty() && key == KeyFormat.TEXT),
        "signature",
        "is 'token', so nothing is signed; remove 'signed', 'timestamp' and 'key'");
    Optional<Selector> signedAt = timestamp.map(text -> Selector.parse("timestamp", text));
    id.forEach(text -> Selector.parse("id", text));
    type.forEach(text -> Selector.parse("type", text));
    time.ifPresent(text -> Selector.parse("time", text));
    require(
        echo.filter(text -> Selector.parse("echo", text).isHeader() || text.contains("."))
            .isEmpty(),
        "echo",
        "must be a top-level field of the body, such as 'challenge'");
    require(
        SIGNED.matcher(signed).matches(),
        "signed",
        "must have {body} once, may have {timestamp} and {id}, and at most 99 characters on each"
            + " side of {body}, such as \"{timestamp}.{body}\"");
    require(
        !id.isEmpty() || !signed.contains(ID), "id", "is missing, and 'signed' has {id}; set it");
    require(
        timestamp.isPresent() || !signed.contains(TIMESTAMP),
        "timestamp",
        "is missing, and 'signed' has {timestamp}; set it");
    require(
        signedAt.filter(Selector::isHeader).isEmpty() || signed.contains(TIMESTAMP),
        "signed",
        "lacks {timestamp}, so anybody could change that header; add it, or remove 'timestamp'");
    require(
        !id.isEmpty() || signedAt.map(Selector::isHeader).orElse(true),
        "id",
        "is missing, and the body has the time of signing, so each retry would be a new event; set it");
    require(
        time.filter(timestamp.orElse("")::equalsIgnoreCase).isEmpty(),
        "time",
        "is the time of signing, which differs in a retry; name the event's own time, or remove it");
    require(
        !id.isEmpty() || !retriesDiffer, "retriesDiffer", "needs 'id'; set that, or remove this");
    require(
        !id.isEmpty() || echo.isEmpty(),
        "echo",
        "needs 'id', which tells an event from a handshake; set that");
    require(time.isPresent() || timeUnit.isEmpty(), "timeUnit", "needs 'time'; set that");
    timeZone.ifPresent(zone -> validateTimeZone(zone, time));
    require(
        !signed.contains(ID) || (id.size() == 1 && each.isEmpty()),
        "signed",
        "has {id}, which needs one id for the request; remove 'each' and any list in 'id'");
    each.ifPresent(path -> validateBatch(path, id, signedAt, echo));
  }

  private static void validateTimeZone(String zone, Optional<String> time) {
    require(time.isPresent(), "timeZone", "needs 'time'; set that");
    require(
        ZoneId.getAvailableZoneIds().contains(zone),
        "timeZone",
        "must be a name of the tz database, such as UTC or Asia/Tokyo; got " + zone);
  }

  private static void validateBatch(
      String each, List<String> id, Optional<Selector> signedAt, Optional<String> echo) {
    require(
        each.equals(".") || !Selector.parse("each", each).isHeader(),
        "each",
        "must be '.' or a path in the body, such as 'data.events'");
    require(
        id.stream().noneMatch(part -> Selector.parse("id", part).isHeader()),
        "id",
        "is a header, which all elements of 'each' share; name a field of the element");
    require(
        signedAt.map(Selector::isHeader).orElse(true),
        "timestamp",
        "must be a header if 'each' is set; change or remove it");
    require(echo.isEmpty(), "echo", "could take a batch for a handshake; remove it, or 'each'");
  }

  /** Returns whether the sender presents the secret itself. */
  public boolean usesToken() {
    return signature.equals(TOKEN);
  }

  /** Returns whether both descriptions give each event the same id, type and time. */
  public boolean identifiesLike(SourceDescription other) {
    return each.equals(other.each)
        && id.equals(other.id)
        && type.equals(other.type)
        && time.equals(other.time)
        && timeUnit.equals(other.timeUnit)
        && timeZone.equals(other.timeZone);
  }

  private static void require(boolean condition, String key, String error) {
    if (!condition) {
      throw new SettingException(key, error);
    }
  }
}
