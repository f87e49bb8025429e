package dev.hookline.secrets;

import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A secret with which a source may sign its deliveries.
 *
 * @param name shown in metrics and status; defaults to the secret's position among those of its
 *     source
 * @param until the expiry: deliveries received at or after it do not match; empty if it never
 *     expires
 */
public record WebhookSecret(
    @Setting(shorthand = true) Secret value, Optional<String> name, Optional<Instant> until) {

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,32}");

  public WebhookSecret {
    if (name.isPresent() && !NAME.matcher(name.get()).matches()) {
      throw new SettingException("name", "must be 1 to 32 letters, digits, '.', '_' and '-'");
    }
    if (name.equals(Optional.of(value.reveal()))) {
      throw new SettingException("name", "is the secret itself, and names are public; change it");
    }
  }

  /** Creates secrets without name and expiry. */
  public static List<WebhookSecret> listOf(Secret... values) {
    return Stream.of(values)
        .map(value -> new WebhookSecret(value, Optional.empty(), Optional.empty()))
        .toList();
  }

  /** Returns whether the secret has not expired at that time. */
  public boolean isValidAt(Instant time) {
    return until.map(time::isBefore).orElse(true);
  }
}
