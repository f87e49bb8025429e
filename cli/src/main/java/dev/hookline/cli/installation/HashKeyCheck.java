package dev.hookline.cli.installation;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.HashKey;
import dev.hookline.config.HashKeyStore;
import dev.hookline.config.SettingException;
import dev.hookline.provider.custom.Redaction;
import java.io.UncheckedIOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Compares the hash key with the keys that the stored events were hashed with. */
public final class HashKeyCheck {
  private static final String KEY_IDS =
      """
      SELECT right(hook_id, 8) AS id FROM normalized_events
      WHERE startsWith(source, 'custom-') AND match(hook_id, {pattern:String})
      GROUP BY id ORDER BY max(received_at) DESC LIMIT 10""";

  private record Row(String id) {}

  private final Installation installation;
  private final HashKeyStore keys;

  public HashKeyCheck(Installation installation, Map<String, String> environment) {
    this.installation = installation;
    this.keys = new HashKeyStore(installation.connectionStore(), environment);
  }

  /** Returns the key if it can be used, and warns of stored hashes that it cannot reproduce. */
  public Optional<HashKey> key(Consumer<String> log) {
    return key(storedIds(), log);
  }

  /**
   * Returns the key with which an erasure finds a person's hashes; empty if nothing is hashed.
   *
   * @param lost the ids of the keys that the user has declared lost
   * @throws HooklineException if the values of any other key could not be found
   */
  public Optional<HashKey> keyForErasure(List<String> lost) {
    Set<String> missing = new LinkedHashSet<>(storedIds());
    keys.recordedId().ifPresent(missing::add); // events with that key may still arrive
    Optional<HashKey> key = Optional.empty();
    String cause;
    try {
      key = Optional.of(keys.read());
      cause =
          "the hash key has the id "
              + key.get().id()
              + " (docs/reference/recovery.md#the-hash-key)";
      missing.remove(key.get().id());
    } catch (SettingException e) {
      cause = e.getMessage();
    }
    lost.forEach(missing::remove);
    if (!missing.isEmpty()) {
      throw HooklineException.error(
          "nothing is erased, because the values that were hashed with the key %s cannot be found: %s. If that key is lost for good, erase everything else with --lost-key %s"
              .formatted(
                  String.join(" and ", missing), cause, String.join(" --lost-key ", missing)));
    }
    return key;
  }

  private Optional<HashKey> key(List<String> stored, Consumer<String> log) {
    try {
      HashKey key = keys.read();
      List<String> others = stored.stream().filter(id -> !id.equals(key.id())).toList();
      if (!others.isEmpty()) {
        log.accept(
            "warning: the hash key has the id %s, so the values that were hashed with %s can be neither joined nor erased (docs/reference/recovery.md#the-hash-key)"
                .formatted(key.id(), others));
      }
      return Optional.of(key);
    } catch (SettingException e) {
      if (!stored.isEmpty()) {
        log.accept("warning: hashed values cannot be found, because " + e.getMessage());
      }
      return Optional.empty();
    }
  }

  /**
   * Makes the gateway wait for the key of the restored events, if none was hashed with its own key.
   * That happens on a new machine, whose first start has generated a key.
   */
  public void afterRestore(Consumer<String> log) {
    List<String> stored = storedIds();
    if (!stored.isEmpty() && key(stored, log).map(HashKey::id).filter(stored::contains).isEmpty()) {
      try {
        keys.recordId(stored.get(0));
        log.accept("restore the hash key with the id " + stored.get(0));
      } catch (UncheckedIOException readOnly) {
        log.accept("set HOOKLINE_HASH_KEY_ID to " + stored.get(0) + ", and restore that key");
      }
    }
  }

  /** Returns the ids of the keys, the most recently used one first. */
  private List<String> storedIds() {
    Sql sql = Sql.of(KEY_IDS).bind("pattern", Redaction.HASHED_HOOK_ID.pattern());
    return installation.auditor().list(sql, Row.class).stream().map(Row::id).toList();
  }
}
