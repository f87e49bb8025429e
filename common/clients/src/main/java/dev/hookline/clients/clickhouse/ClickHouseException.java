package dev.hookline.clients.clickhouse;

import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Http;
import java.net.URI;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A statement has no result: ClickHouse is unreachable, timed out, or rejected it. */
public final class ClickHouseException extends HooklineException {

  private static final long serialVersionUID = 1L;

  /** UNKNOWN_USER, WRONG_PASSWORD, REQUIRED_PASSWORD and AUTHENTICATION_FAILED. */
  private static final Pattern AUTHENTICATION_FAILED =
      Pattern.compile("Code: (192|193|194|516)\\b");

  private static final Set<Integer> PROXY_STATUSES = Set.of(413, 414, 502, 503, 504);

  private final boolean rejected;

  private ClickHouseException(String message, boolean rejected, @Nullable Throwable cause) {
    super(ExitCode.ERROR, message, cause);
    this.rejected = rejected;
  }

  /** Reports a response with an error status, whose body starts with {@code error}. */
  static ClickHouseException ofResponse(
      URI url, String user, Http.StreamedResponse response, String error) {
    if (PROXY_STATUSES.contains(response.status())
        && !response.headers().containsKey("x-clickhouse-exception-code")) {
      return unavailable(
          "the proxy of ClickHouse at %s responded with HTTP %d; see docs/install/servers.md#behind-a-proxy"
              .formatted(url, response.status()),
          null);
    }
    if (AUTHENTICATION_FAILED.matcher(error).lookingAt()) {
      return unavailable(
          "ClickHouse at %s: authentication failed for user %s: %s".formatted(url, user, error),
          null);
    }
    return new ClickHouseException("ClickHouse rejected the query: " + error, true, null);
  }

  /** Reports any other reason why there is no result. */
  static ClickHouseException unavailable(String message, @Nullable Throwable cause) {
    return new ClickHouseException(message, false, cause);
  }

  /** Returns true if the server authenticated the user and then rejected the statement. */
  public boolean isRejected() {
    return rejected;
  }
}
