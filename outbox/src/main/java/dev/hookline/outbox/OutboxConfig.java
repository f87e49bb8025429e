package dev.hookline.outbox;

import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * How to connect to the PostgreSQL database with the outbox.
 *
 * @param url may have parameters of the JDBC driver, such as {@code ?sslmode=verify-full}; empty if
 *     there is no outbox
 * @param user must be allowed to create tables
 */
public record OutboxConfig(
    @Setting(example = "postgresql://postgres:5432/hookline") Optional<URI> url,
    @Setting("hookline") String user,
    Optional<Secret> password) {

  /** The settings of an installation without an outbox. */
  public static final OutboxConfig NONE = at("");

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

  /** Returns the settings for a database that needs no password. */
  public static OutboxConfig at(String url) {
    return Settings.of(OutboxConfig.class, Map.of("url", url));
  }
}
