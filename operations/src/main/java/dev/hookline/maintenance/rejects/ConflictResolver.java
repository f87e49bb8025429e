package dev.hookline.maintenance.rejects;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.maintenance.rejects.ReplayRecordFactory.NotReplayableException;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.secrets.OrganisationConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Computes a new identity for a custom source's event that was rejected as a conflict. If the
 * {@code id} in the source's YAML was not unique and the user has corrected it, the event can be
 * replayed under the new identity.
 */
final class ConflictResolver {

  private final RejectTable table;
  private final Function<String, OrganisationConfig> organisations;
  private final Map<String, OrganisationConfig> loaded = new HashMap<>();

  ConflictResolver(RejectTable table, Function<String, OrganisationConfig> organisations) {
    this.table = table;
    this.organisations = organisations;
  }

  /** Returns the rejected record with the identity that the source's current YAML gives it. */
  WebhookRecord resolve(WebhookRecord conflict) throws NotReplayableException {
    EventIdentity old = conflict.identity();
    if (!(loaded.computeIfAbsent(old.org(), organisations).provider(old.source()).orElse(null)
        instanceof CustomProvider provider)) {
      throw new NotReplayableException(
          old.source() + " has no description any more; connect it again, or drop it");
    }
    WebhookRecord record =
        provider
            .reidentify(conflict)
            .orElseThrow(
                () ->
                    new NotReplayableException(
                        "the description's 'id' needs a field that the body lacks, or a header, which is not stored; have the sender redeliver it"));
    // The stored event keeps its old id, so a retry of it must not get a second row under a new id.
    String counted =
        table
            .countedPayload(old)
            .orElseThrow(
                () ->
                    new NotReplayableException(
                        "the body that counts under this identity is not stored, so this may be its retry; drop it, or have the sender redeliver it"));
    boolean isSameEvent =
        record.identity().equals(old)
            || provider
                .reidentify(withBody(conflict, counted.getBytes(UTF_8)))
                .filter(first -> first.identity().equals(record.identity()))
                .isPresent();
    if (isSameEvent) {
      throw new NotReplayableException(
          "the description gives it the same id as the body that counts; if they are different events, correct 'id', or else drop it");
    }
    return record;
  }

  private static WebhookRecord withBody(WebhookRecord record, byte[] json) {
    return new WebhookRecord(
        record.identity(),
        record.hookId(),
        record.deliveryId(),
        record.eventType(),
        ContentType.JSON,
        record.receivedAt(),
        ContentHash.of(json),
        json);
  }
}
