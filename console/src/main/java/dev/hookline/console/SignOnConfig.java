package dev.hookline.console;

import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.jetty.util.InetAddressSet;

/**
 * Sign-on through a proxy, described in docs/install/sign-on.md.
 *
 * @param proxies the IP addresses or CIDR ranges whose headers are trusted
 * @param userHeader the header with the user's name
 * @param groupsHeader the header with the user's groups, separated by commas
 * @param peopleGroup the group whose members see logins and payloads; if it is not set, nobody does
 */
public record SignOnConfig(
    @Setting(min = "1", max = "100") List<String> proxies,
    @Setting("X-Forwarded-User") String userHeader,
    @Setting("X-Forwarded-Groups") String groupsHeader,
    Optional<String> peopleGroup) {

  /**
   * Matches an IP address or a CIDR range. Host names are excluded so that DNS cannot decide who is
   * trusted, and /0 is excluded because it would trust everyone.
   */
  private static final Pattern RANGE =
      Pattern.compile("(\\d{1,3}(\\.\\d{1,3}){3}|\\p{XDigit}*:[\\p{XDigit}:]+)(/[1-9]\\d{0,2})?");

  /** Validates the addresses and the group. */
  public SignOnConfig {
    for (int i = 0; i < proxies.size(); i++) {
      if (!isRange(proxies.get(i))) {
        throw new SettingException(
            "proxies[" + i + "]",
            "must be the proxy's IP address, or a range such as 10.1.2.0/28; got '"
                + proxies.get(i)
                + "'");
      }
    }
    if (peopleGroup.orElse("").contains(",")) {
      throw new SettingException("peopleGroup", "must be one group, without a comma");
    }
  }

  private static boolean isRange(String text) {
    try {
      return RANGE.matcher(text).matches() && new InetAddressSet().add(text);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
