package dev.hookline.maintenance.rejects;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.config.HashKey;
import dev.hookline.config.HashKeyStore;
import dev.hookline.config.SettingException;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.maintenance.rejects.ReplayRecordFactory.NotReplayableException;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.custom.Redaction;
import dev.hookline.provider.json.JsonHasher;
import dev.hookline.secrets.OrganisationConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;

/**
 * Applies a custom source's current description to an event that was rejected under an earlier one.
 * The event is redacted and hashed, because a replay bypasses the gateway. A conflict also gets a
 * new identity, if the {@code id} in the description was not unique and the user has corrected it.
 */
final class CustomEventRewriter {

  private final RejectTable table;
  private final Function<String, OrganisationConfig> organisations;
  private final HashKeyStore hashKeys;
  private final Map<String, OrganisationConfig> loaded = new HashMap<>();

  CustomEventRewriter(
      RejectTable table,
      Function<String, OrganisationConfig> organisations,
      HashKeyStore hashKeys) {
    this.hashKeys = hashKeys;
    this.table = table;
    this.organisations = organisations;
  }

  /** Returns the record to send for a rejected one. */
  WebhookRecord rewrite(WebhookRecord rejected, boolean isConflict) throws NotReplayableException {
    CustomProvider provider = provider(rejected.identity());
    if (provider.description().hiddenPaths().isEmpty()) {
      return isConflict ? withNewIdentity(provider, rejected) : rejected;
    }
    WebhookRecord record = redact(provider, rejected);
    if (isConflict) {
      return withNewIdentity(provider, record);
    }
    return provider
        .reidentify(record)
        .filter(
            now ->
                now.identity().equals(record.identity())
                    && now.eventType().equals(record.eventType()))
        .orElseThrow(
            () ->
                new NotReplayableException(
                    "its id or type is not the one that the description selects, so it may be a redacted value; drop it, and have the sender redeliver it"));
  }

  private CustomProvider provider(EventIdentity event) throws NotReplayableException {
    OrganisationConfig organisation;
    try {
      organisation = loaded.computeIfAbsent(event.org(), organisations);
    } catch (HooklineException e) {
      throw new NotReplayableException("its description cannot be read: " + e.getMessage());
    }
    // A shipped source always has a provider, but without the user's 'redact'.
    if (organisation.secrets().containsKey(event.source())
        && organisation.provider(event.source()).orElse(null) instanceof CustomProvider provider) {
      return provider;
    }
    throw new NotReplayableException(
        event.source() + " has no description any more; connect it again, or drop it");
  }

  private WebhookRecord redact(CustomProvider provider, WebhookRecord record)
      throws NotReplayableException {
    Redaction redaction = provider.redaction().orElseThrow();
    byte[] json;
    try {
      JsonBody.validate(record.contentType(), record.body());
      json = JsonBody.json(record.contentType(), record.body());
    } catch (MalformedBodyException e) {
      throw new NotReplayableException("it cannot be redacted (" + e.getMessage() + "); drop it");
    }
    Matcher hashed = Redaction.HASHED_HOOK_ID.matcher(record.hookId());
    String suffix = hashed.matches() ? hashed.group(1) : "";
    if (redaction.hashes() && suffix.isEmpty()) {
      JsonHasher hasher = redaction.hasher(json);
      if (hasher.size() > Topics.MAX_BODY_BYTES) {
        throw new NotReplayableException("with its hashes it would exceed 25 MiB; drop it");
      }
      HashKey key = hashKey();
      json = hasher.apply(key);
      suffix = redaction.hashSuffix(key);
    } else if (redaction.hashes() && !suffix.equals(redaction.hashSuffix(hashKey()))) {
      // A hash cannot be told from a value that still needs one.
      throw new NotReplayableException(
          "it was hashed with another 'hash' list or key; drop it, and have the sender redeliver it");
    } else {
      json = redaction.remove(json);
    }
    // A record does not say whether it is an element, or a body in which 'each' found none.
    if (!provider.description().batchKeys().isEmpty() && redaction.matchesNestedObject(json)) {
      throw new NotReplayableException(
          "it may be a whole batch, because it has a field of 'redact' or 'hash' further down; drop it, and have the sender redeliver it");
    }
    return Redaction.withBody(record, redaction.hookId() + suffix, json);
  }

  private HashKey hashKey() throws NotReplayableException {
    try {
      return hashKeys.read();
    } catch (SettingException e) {
      throw new NotReplayableException(e.getMessage());
    }
  }

  private WebhookRecord withNewIdentity(CustomProvider provider, WebhookRecord conflict)
      throws NotReplayableException {
    EventIdentity old = conflict.identity();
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
                .reidentify(
                    Redaction.withBody(conflict, conflict.hookId(), counted.getBytes(UTF_8)))
                .filter(first -> first.identity().equals(record.identity()))
                .isPresent();
    if (isSameEvent) {
      throw new NotReplayableException(
          "the description gives it the same id as the body that counts; if they are different events, correct 'id', or else drop it");
    }
    return record;
  }
}
