package dev.hookline.provider.flux;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.ContentType;
import dev.hookline.model.DeploymentReport;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.Identification.Identified;
import dev.hookline.provider.NormalizeResult;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FluxProviderTest {
  private static final String REVISION = "\"revision\":\"main@sha1:3f9c2ab\"";
  private static final String SUCCESS =
      """
      {"involvedObject":{"kind":"Kustomization","namespace":"apps","name":"orders","uid":"u1"},
       "severity":"info","timestamp":"2026-03-02T10:00:00Z","reason":"ReconciliationSucceeded",
       "metadata":{"commit_status":"update",%s}}"""
          .formatted(REVISION);

  private static Identified identify(String body) {
    Delivery delivery =
        new Delivery(
            "acme", "flux", name -> Optional.empty(), body.getBytes(UTF_8), Bodies.RECEIVED);
    return (Identified) new FluxProvider().identify(delivery, ContentType.JSON);
  }

  private static NormalizeResult normalize(String body) {
    return Bodies.NORMALIZER.normalize(
        Bodies.record("flux", identify(body).eventType(), body.getBytes(UTF_8)), 0, 0);
  }

  @Test
  void aRetryIsTheSameEventAndALaterReconciliationIsNot() {
    assertThat(identify(SUCCESS).eventId())
        .isEqualTo(identify(SUCCESS).eventId())
        .isNotEqualTo(identify(SUCCESS.replace("10:00:00", "10:10:00")).eventId());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "revision":"main@sha1:3f9c2ab"                                   | orders production 3f9c2ab
          "kustomize.toolkit.fluxcd.io/revision":"main/3f9c2ab"            | orders production 3f9c2ab
          "revision":"v1@sha256:ddddddd","originRevision":"x@sha1:3f9c2ab" | orders production 3f9c2ab
          "revision":"v1@sha256:ddddddd","env":"qa","service":"cart"       | cart qa ddddddd
          "revision":"1.4.0","commit":"3f9c2ab","environment":"qa"         | orders qa 3f9c2ab
          "revision":"1.4.20260302"                                        | 'orders production '
          """)
  void theMetadataNamesServiceEnvironmentAndCommit(String metadata, String expected) {
    DeploymentReport report =
        (DeploymentReport)
            Bodies.event(normalize(SUCCESS.replace(REVISION, metadata))).objects().get(0);

    assertThat(String.join(" ", report.service(), report.environment(), report.commit()))
        .isEqualTo(expected);
    assertThat(report.id()).matches("20260302-[0-9a-f]{12}-100000");
  }

  @ParameterizedTest
  @CsvSource({"ReconciliationSucceeded, HealthCheckFailed", "Kustomization, GitRepository"})
  void anotherEventIsStoredWithoutADeployment(String text, String replacement) {
    assertThat(Bodies.event(normalize(SUCCESS.replace(text, replacement))).objects()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"reason", "involvedObject", "name", "timestamp", "metadata", "revision"})
  void aRejectNamesTheMissingField(String field) {
    assertThat(Bodies.unreadable(normalize(SUCCESS.replace(field, "other"))).detail())
        .contains(field);
  }
}
