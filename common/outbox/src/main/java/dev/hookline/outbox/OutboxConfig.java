package dev.hookline.outbox;

import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * The PostgreSQL database with the outbox.
 *
 * @param url may have parameters of the JDBC driver, such as {@code ?sslmode=verify-full}; empty:
 *     there is no outbox
 * @param user must be allowed to create tables
 * @param password that user's password
 */
public record OutboxConfig(
    @Setting(example = "postgresql://postgres:5432/hookline") Optional<URI> url,
    @Setting("hookline") String user,
    Optional<Secret> password) {

  /** No outbox. */
  public static final OutboxConfig NONE = at("");

  /** Validates the URL. */
  public OutboxConfig {
    if (url.isPresent()
        && (!"postgresql".equals(url.get().getScheme())
            || !url.get().getPath().matches("/[^/]+")
            || url.get().getRawUserInfo() != null)) {
      throw new SettingException(
          "url",
          "must be postgresql://host:port/database; 'user' and 'password' are separate settings");
    }
  }

  /** A database that needs no password. */
  public static OutboxConfig at(String url) {
    return Settings.of(OutboxConfig.class, Map.of("url", url));
  }
}
