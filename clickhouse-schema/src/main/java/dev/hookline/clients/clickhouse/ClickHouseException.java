package dev.hookline.clients.clickhouse;

import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Http;
import java.net.URI;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if a ClickHouse statement fails, for example because the server is unreachable or rejects
 * it. The error codes are defined in ClickHouse's {@code ErrorCodes.cpp}.
 */
public final class ClickHouseException extends HooklineException {

  private static final long serialVersionUID = 1L;

  /** The error code if the user lacks a privilege. */
  public static final int ACCESS_DENIED = 497;

  /** The error code if the statement names a column that does not exist. */
  public static final int UNKNOWN_IDENTIFIER = 47;

  /** The error code if the statement names a table or view that does not exist. */
  public static final int UNKNOWN_TABLE = 60;

  /** The error code if the client's database, or one that the statement names, does not exist. */
  public static final int UNKNOWN_DATABASE = 81;

  /** The error code if the statement ran longer than {@code max_execution_time}. */
  public static final int TIMEOUT_EXCEEDED = 159;

  /** The codes of UNKNOWN_USER, WRONG_PASSWORD, REQUIRED_PASSWORD and AUTHENTICATION_FAILED. */
  private static final Set<Integer> AUTHENTICATION_FAILED = Set.of(192, 193, 194, 516);

  /**
   * The codes of a server that is overloaded, stopping or cut off from its replicas:
   * TOO_MANY_SIMULTANEOUS_QUERIES, SOCKET_TIMEOUT, NETWORK_ERROR, NO_ZOOKEEPER, ABORTED,
   * TABLE_IS_READ_ONLY, TOO_FEW_LIVE_REPLICAS, UNKNOWN_STATUS_OF_INSERT, QUERY_WAS_CANCELLED,
   * CANNOT_SCHEDULE_TASK, DEADLOCK_AVOIDED, SERVER_OVERLOADED and KEEPER_EXCEPTION.
   */
  private static final Set<Integer> TRANSIENT =
      Set.of(202, 209, 210, 225, 236, 242, 285, 319, 394, 439, 473, 745, 999);

  private static final Pattern CODE = Pattern.compile("\\bCode: (\\d{1,9})\\b");

  private static final Set<Integer> PROXY_STATUSES = Set.of(413, 414, 502, 503, 504);

  private final boolean rejected;
  private final int code;

  private ClickHouseException(
      String message, boolean rejected, int code, @Nullable Throwable cause) {
    super(ExitCode.ERROR, message, cause);
    this.rejected = rejected;
    this.code = code;
  }

  /** Creates the exception for an HTTP error response. {@code error} is the start of its body. */
  static ClickHouseException ofResponse(
      URI url, String user, Http.StreamedResponse response, String error) {
    if (PROXY_STATUSES.contains(response.status())
        && !response.headers().containsKey("x-clickhouse-exception-code")) {
      return unavailable(
          "the proxy of ClickHouse at %s responded with HTTP %d; see docs/install/clickhouse.md#behind-a-proxy"
              .formatted(url, response.status()),
          null);
    }
    Matcher found = CODE.matcher(error);
    int code = found.find() ? Integer.parseInt(found.group(1)) : 0;
    if (AUTHENTICATION_FAILED.contains(code)) {
      return unavailable(
          "ClickHouse at %s: authentication failed for user %s: %s".formatted(url, user, error),
          null);
    }
    return new ClickHouseException("ClickHouse rejected the query: " + error, true, code, null);
  }

  /** Creates the exception for any failure other than a rejected statement, such as an outage. */
  static ClickHouseException unavailable(String message, @Nullable Throwable cause) {
    return new ClickHouseException(message, false, 0, cause);
  }

  /**
   * Returns whether an error or one of its causes is due to the state of the server, so that the
   * same statement may succeed later.
   */
  public static boolean isTransient(@Nullable Throwable error) {
    return error instanceof ClickHouseException e
        ? !e.rejected || isTransient(e.code)
        : error != null && isTransient(error.getCause());
  }

  /** Like {@link #isTransient(Throwable)}, for an error code. */
  public static boolean isTransient(int code) {
    return TRANSIENT.contains(code);
  }

  /** Returns true if the server authenticated the user and then rejected the statement. */
  public boolean isRejected() {
    return rejected;
  }

  /**
   * Returns ClickHouse's error code, or 0 if the statement was not {@link #isRejected rejected}.
   */
  public int code() {
    return code;
  }
}
