package dev.hookline.sink.clickhouse.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.clickhouse.client.api.ClickHouseException;
import com.clickhouse.client.api.ClientMisconfigurationException;
import com.clickhouse.client.api.ConnectionInitiationException;
import com.clickhouse.client.api.DataTransferException;
import com.clickhouse.client.api.ServerException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FailureClassifierTest {

  @ParameterizedTest
  @ValueSource(
      ints = {3, 107, 159, 164, 202, 203, 209, 210, 236, 241, 242, 252, 285, 319, 425, 999})
  void retriesTransientErrors(int code) {
    assertThat(kind(server(code, 500)).isRetried()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 27, 33, 38, 41, 60, 62, 72, 81, 117, 497})
  void doesNotRetryPermanentErrors(int code) {
    assertThat(kind(server(code, 500)).isRetried()).isFalse();
  }

  @Test
  void distinguishesDataFromConfiguration() {
    assertThat(kind(server(117, 400))).isEqualTo(FailureKind.DATA_REJECTED);
    assertThat(kind(server(60, 404))).isEqualTo(FailureKind.MISCONFIGURED);
    assertThat(kind(server(516, 403))).isEqualTo(FailureKind.MISCONFIGURED);
    assertThat(kind(new ClientMisconfigurationException("misconfigured")))
        .isEqualTo(FailureKind.MISCONFIGURED);
  }

  @Test
  void anUnlistedCodeIsAnUnknownOutcome() {
    assertThat(kind(server(4711, 500))).isEqualTo(FailureKind.OUTCOME_UNKNOWN);
    assertThat(kind(server(0, 500))).isEqualTo(FailureKind.OUTCOME_UNKNOWN);
    assertThat(kind(server(0, 404))).isEqualTo(FailureKind.MISCONFIGURED);
  }

  @Test
  void aMissingConnectionIsRetryable() {
    assertThat(kind(new ConnectionInitiationException("x", new ConnectException("refused"))))
        .isEqualTo(FailureKind.RETRYABLE);
    assertThat(kind(new ConnectionInitiationException("x", new UnknownHostException("h"))))
        .isEqualTo(FailureKind.RETRYABLE);
  }

  /** The client reports a missing response as a failure to connect. */
  @Test
  void aMissingResponseIsAnUnknownOutcome() {
    assertThat(kind(new ConnectionInitiationException("x", new NoHttpResponseException("gone"))))
        .isEqualTo(FailureKind.OUTCOME_UNKNOWN);
    assertThat(kind(new DataTransferException("x", new SocketTimeoutException("silence"))))
        .isEqualTo(FailureKind.OUTCOME_UNKNOWN);
    assertThat(kind(new ClickHouseException("x", new IOException("reset"))))
        .isEqualTo(FailureKind.OUTCOME_UNKNOWN);
  }

  @Test
  void findsTheServersCodeInACause() {
    assertThat(FailureClassifier.classify(new IllegalStateException(server(252, 500))).code())
        .isEqualTo(252);
  }

  private static FailureKind kind(Throwable thrown) {
    return FailureClassifier.classify(thrown).kind();
  }

  private static ServerException server(int code, int status) {
    return new ServerException(code, "any text", status, "id");
  }
}
