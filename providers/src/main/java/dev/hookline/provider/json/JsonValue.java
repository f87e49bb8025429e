package dev.hookline.provider.json;

/**
 * A value read from a body.
 *
 * @param text the {@linkplain Text#clean cleaned} string or the number as written; empty for other
 *     kinds
 */
public record JsonValue(Kind kind, String text) {

  /** The type of a value. */
  public enum Kind {
    /** The path is not in the body. */
    ABSENT("nothing"),
    NULL("null"),
    /** A string of at most {@link FieldReader#MAX_VALUE_BYTES}. */
    STRING("a string"),
    /** A number without fraction and exponent. */
    INTEGER("a number"),
    /** Any other number. */
    DECIMAL("a number"),
    TRUE("a boolean"),
    FALSE("a boolean"),
    /** A string of more than {@link FieldReader#MAX_VALUE_BYTES}, which was not read. */
    OVERLONG("a long string"),
    OBJECT("an object"),
    ARRAY("an array");

    private final String description;

    Kind(String description) {
      this.description = description;
    }

    /** Returns the kind's name for error messages. */
    public String description() {
      return description;
    }
  }

  /** The value of a path that is not in the body. */
  public static final JsonValue ABSENT = new JsonValue(Kind.ABSENT, "");

  /** Returns whether there is a value other than null and the empty string. */
  public boolean isPresent() {
    return kind != Kind.ABSENT && kind != Kind.NULL && !(kind == Kind.STRING && text.isEmpty());
  }
}
