package dev.hookline.reconciler;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.provider.EventKey;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import dev.hookline.provider.json.FieldReader;
import java.util.List;

/**
 * Computes the {@link EventKey}s of one provider's payloads, as the job does for the {@code
 * import_keys} column.
 *
 * @param source the provider's name
 */
public record EventKeyReader(String source) {

  /** Returns {@link Provider#importKeys} of a payload; empty if it is not a JSON object. */
  public List<EventKey> of(String eventType, String json) {
    Provider provider = Providers.find(source).orElseThrow();
    try {
      return provider.importKeys(
          eventType,
          FieldReader.read(
              ContentType.JSON, json.getBytes(UTF_8), provider.requiredFields(eventType)));
    } catch (MalformedBodyException e) {
      return List.of();
    }
  }
}
