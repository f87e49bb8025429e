package dev.hookline.provider.json;

import dev.hookline.contract.ContentType;
import java.util.Map;
import java.util.Optional;

/**
 * What the gateway has read from a well-formed body, with {@link FieldReader#parse}.
 *
 * @param json the body itself, or the decoded {@code payload} field of a form
 * @param isDecodable false if a selected string has an encoded surrogate, on which {@link
 *     FieldReader#read} fails; {@code fields} then lacks only that string
 * @param isClean whether {@code json} is {@linkplain Text#isClean stored unchanged}
 */
public record ParsedBody(
    ContentType contentType,
    byte[] json,
    Fields fields,
    Map<String, Optional<String>> firstValues,
    boolean isDecodable,
    boolean isClean) {

  /**
   * Returns the first value of a selected top-level field, or empty if it is not a string. If a
   * name repeats, {@link #fields} has the last value, but event ids have always been based on the
   * first.
   */
  public Optional<String> first(String name) {
    return firstValues.getOrDefault(name, Optional.empty());
  }
}
