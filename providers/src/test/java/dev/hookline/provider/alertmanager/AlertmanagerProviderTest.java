package dev.hookline.provider.alertmanager;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.model.ServiceAlert;
import dev.hookline.provider.Bodies;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertmanagerProviderTest {

  /** Grafana sends local times, and more fields than Alertmanager. */
  private static final String BODY =
      """
      {"status": "firing", "orgId": 1, "alerts": [{"status": "resolved", "fingerprint": "f1",
        "labels": { "alertname" : "Down", "n": 1, "o": {"a": "}"},"k8s.app":"a=\\"b\\"" }, "values": {"B": 1.5},
        "startsAt": "2026-03-02T11:00:00.123456+02:00", "endsAt": "2026-03-02T10:00:00Z"}]}
      """;

  @Test
  void readsAnAlertWithItsOwnStatusAndAnyLabel() {
    ServiceAlert alert = read(BODY);

    assertThat(alert.id()).isEqualTo("f1-1772442000123");
    assertThat(alert.title()).isEqualTo("Down");
    assertThat(alert.severity()).isEqualTo("unset");
    assertThat(alert.labels()).containsExactly("alertname=Down", "k8s.app=a=\"b\"");
    assertThat(alert.resolvedAt()).isEqualTo("2026-03-02T10:00:00Z");
  }

  @ParameterizedTest
  @CsvSource({"T10:00:00Z", "T09:00:00.123Z", "T08:00:00Z"})
  void aResolveWinsOverAFiringNotificationWhateverItsEnd(String end) {
    ServiceAlert firing = read(BODY.replace("resolved", "firing"));
    ServiceAlert resolved = read(BODY.replace("T10:00:00Z", end));

    assertThat(firing.resolvedAt()).isNull();
    assertThat(resolved.id()).isEqualTo(firing.id());
    assertThat(resolved.origin().version()).isGreaterThan(firing.origin().version());
  }

  @ParameterizedTest
  @CsvSource({"alerts", "status", "fingerprint", "startsAt", "endsAt"})
  void aRejectNamesTheMissingField(String field) {
    byte[] body = BODY.replace(field, "other").getBytes(UTF_8);

    var result = Bodies.NORMALIZER.normalize(Bodies.record("alertmanager", "firing", body), 0, 0);

    assertThat(Bodies.unreadable(result).detail()).contains(field + "' must be");
  }

  @Test
  void aNotificationWithMoreAlertsThanAreReadIsAReject() {
    String alert =
        "{\"status\":\"firing\",\"fingerprint\":\"f\",\"startsAt\":\"2026-03-02T09:00:00Z\"},";
    assertThat(read(BODY.replace("[", "[" + alert.repeat(2_047))).fingerprint()).isEqualTo("f");
    byte[] body = BODY.replace("[", "[" + alert.repeat(2_048)).getBytes(UTF_8);

    var result = Bodies.NORMALIZER.normalize(Bodies.record("alertmanager", "firing", body), 0, 0);

    assertThat(Bodies.unreadable(result).detail()).contains("at most 2048", "group_by");
  }

  @Test
  void anEndInAYearIsUnknownAndLosesToARealResolve() {
    ServiceAlert future = read(BODY.replace("2026-03-02T10", "2027-03-02T10"));

    assertThat(future.resolvedAt()).isNull();
    assertThat(future.origin().version()).isLessThan(read(BODY).origin().version());
  }

  @Test
  void aNotificationThatMaxAlertsCutOffHasTheActionTruncated() {
    byte[] body = BODY.replace("orgId", "truncatedAlerts").getBytes(UTF_8);

    assertThat(Bodies.normalize("alertmanager", "firing", body).subject().action())
        .isEqualTo("truncated");
  }

  private static ServiceAlert read(String body) {
    return (ServiceAlert)
        Bodies.normalize("alertmanager", "firing", body.getBytes(UTF_8)).objects().get(0);
  }
}
