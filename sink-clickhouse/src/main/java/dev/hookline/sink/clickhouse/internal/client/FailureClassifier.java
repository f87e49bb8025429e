package dev.hookline.sink.clickhouse.internal.client;

import com.clickhouse.client.api.ClientMisconfigurationException;
import com.clickhouse.client.api.ServerException;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.util.Set;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.core5.http.ConnectionRequestTimeoutException;

/**
 * Maps the client's exceptions to {@link FailureKind}s, by their type and the server's error code.
 * The codes are those of ClickHouse's {@code ErrorCodes.cpp}.
 */
final class FailureClassifier {
  /** Errors after which nothing was written, and a later attempt may succeed. */
  private static final Set<Integer> RETRYABLE =
      Set.of(
          107, // FILE_DOESNT_EXIST: a merge removed the part
          164, // READONLY
          202, // TOO_MANY_SIMULTANEOUS_QUERIES
          203, // NO_FREE_CONNECTION
          216, // QUERY_WITH_SAME_ID_IS_ALREADY_RUNNING
          241, // MEMORY_LIMIT_EXCEEDED
          242, // TABLE_IS_READ_ONLY
          243, // NOT_ENOUGH_SPACE
          252, // TOO_MANY_PARTS
          285, // TOO_FEW_LIVE_REPLICAS
          425); // SYSTEM_ERROR

  private static final Set<Integer> DATA_REJECTED =
      Set.of(
          6, // CANNOT_PARSE_TEXT
          26, // CANNOT_PARSE_QUOTED_STRING
          27, // CANNOT_PARSE_INPUT_ASSERTION_FAILED
          33, // CANNOT_READ_ALL_DATA
          38, // CANNOT_PARSE_DATE
          41, // CANNOT_PARSE_DATETIME
          53, // TYPE_MISMATCH
          69, // ARGUMENT_OUT_OF_BOUND
          70, // CANNOT_CONVERT_TYPE
          72, // CANNOT_PARSE_NUMBER
          117, // INCORRECT_DATA
          131, // TOO_LARGE_STRING_SIZE
          190, // SIZES_OF_ARRAYS_DONT_MATCH: in a Nested column
          349, // CANNOT_INSERT_NULL_IN_ORDINARY_COLUMN
          395, // FUNCTION_THROW_IF_VALUE_IS_NON_ZERO: in a constraint or a view
          469, // VIOLATED_CONSTRAINT
          691); // UNKNOWN_ELEMENT_OF_ENUM

  private static final Set<Integer> MISCONFIGURED =
      Set.of(
          8, // THERE_IS_NO_COLUMN
          10, // NOT_FOUND_COLUMN_IN_BLOCK
          16, // NO_SUCH_COLUMN_IN_TABLE
          36, // BAD_ARGUMENTS
          44, // ILLEGAL_COLUMN
          47, // UNKNOWN_IDENTIFIER
          48, // NOT_IMPLEMENTED
          50, // UNKNOWN_TYPE
          60, // UNKNOWN_TABLE
          62, // SYNTAX_ERROR
          73, // UNKNOWN_FORMAT
          81, // UNKNOWN_DATABASE
          115, // UNKNOWN_SETTING
          192, // UNKNOWN_USER
          193, // WRONG_PASSWORD
          194, // REQUIRED_PASSWORD
          195, // IP_ADDRESS_NOT_ALLOWED
          452, // SETTING_CONSTRAINT_VIOLATION
          497, // ACCESS_DENIED
          516); // AUTHENTICATION_FAILED

  private FailureClassifier() {}

  /** Classifies an exception, or the first of its causes with a known meaning. */
  static Failed classify(Throwable thrown) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (cause instanceof ServerException server) {
        return new Failed(ofServer(server), server.getCode(), cause);
      }
      if (cause instanceof ClientMisconfigurationException
          || cause instanceof GeneralSecurityException
          || cause instanceof SSLPeerUnverifiedException) {
        // Invalid client settings, or a server whose certificate is not trusted.
        return new Failed(FailureKind.MISCONFIGURED, 0, cause);
      }
      if (cause instanceof ConnectException
          || cause instanceof ConnectTimeoutException
          || cause instanceof ConnectionRequestTimeoutException
          || cause instanceof NoRouteToHostException
          || cause instanceof UnknownHostException) {
        // No connection was established, so nothing was sent.
        return new Failed(FailureKind.RETRYABLE, 0, thrown);
      }
    }
    return new Failed(FailureKind.OUTCOME_UNKNOWN, 0, thrown);
  }

  private static FailureKind ofServer(ServerException server) {
    if (server.getCode() == ServerException.CODE_UNKNOWN) {
      return switch (server.getTransportProtocolCode()) {
        case 400, 401, 403, 404 -> FailureKind.MISCONFIGURED;
        default -> FailureKind.OUTCOME_UNKNOWN;
      };
    }
    if (RETRYABLE.contains(server.getCode())) {
      return FailureKind.RETRYABLE;
    }
    if (DATA_REJECTED.contains(server.getCode())) {
      return FailureKind.DATA_REJECTED;
    }
    if (MISCONFIGURED.contains(server.getCode())) {
      return FailureKind.MISCONFIGURED;
    }
    // Any other error, such as a timeout or a lost Keeper session, may have occurred after the
    // block was written.
    return FailureKind.OUTCOME_UNKNOWN;
  }
}
