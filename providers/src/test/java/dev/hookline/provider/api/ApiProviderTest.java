package dev.hookline.provider.api;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Secret;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Versions;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.Delivery;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the provider of the report API. The limits of each field are tested in the gateway's
 * OpenApiTest.
 */
class ApiProviderTest {

  private static final Instant NOW = Instant.parse("2026-03-02T12:00:00Z");
  private static final Instant TEN = Instant.parse("2026-03-02T10:00:00Z");
  private static final String OPENED = ",'opened_at':'2026-03-02T10:00:00Z'";

  private static byte[] body(String more) {
    return ("{'id':'7','service':'orders'" + more + "}").replace('\'', '"').getBytes(UTF_8);
  }

  private static ModelObject object(String type, String more, Instant receivedAt) {
    EventIdentity identity =
        new EventIdentity("acme", "api", ContentHash.ofEvent(type, body(more)));
    return Bodies.normalize(identity, type, body(more), receivedAt).objects().get(0);
  }

  private static Optional<String> error(String type, byte[] body, ContentType contentType) {
    Delivery delivery = new Delivery("acme", "api", name -> Optional.empty(), body, NOW, type);
    return new ApiProvider().validateBody(delivery, contentType);
  }

  @Test
  void aDeploymentDefaultsToASuccessInProductionAtItsReceipt() {
    ModelObject report = object("deployment", ",'environment':null", NOW);

    assertThat(report)
        .isEqualTo(
            new DeploymentReport(
                report.origin(), "7", "orders", "", "", "production", "success", NOW, "", "", NOW));
  }

  @Test
  void readsEveryFieldOfADeployment() {
    String fields =
        ",'repository':'a/b','commit':'3F9C2AB','environment':'qa','status':'failure'"
            + ",'at':'2026-03-02T11:00:00+01:00','version':'1.4','url':'http://ci/7'";
    ModelObject report = object("deployment", fields, NOW);

    assertThat(report)
        .isEqualTo(
            new DeploymentReport(
                report.origin(),
                "7",
                "orders",
                "a/b",
                "3f9c2ab",
                "qa",
                "failure",
                TEN,
                "1.4",
                "http://ci/7",
                Instant.EPOCH));
  }

  @Test
  void readsEveryFieldOfAnIncident() {
    String fields =
        ",'resolved_at':'2026-03-02T12:00:00Z','title':'Down','severity':'high'"
            + ",'deployment':'d1','status':'void','url':'http://s/7'";
    ModelObject report = object("incident", OPENED + fields, NOW);

    assertThat(report)
        .isEqualTo(
            new IncidentReport(
                report.origin(),
                "7",
                "orders",
                "Down",
                "high",
                TEN,
                NOW,
                "d1",
                true,
                "http://s/7"));
  }

  @Test
  void theReportReceivedLastDecidesWhateverItsTimeAndVoidIsFinal() {
    List<ModelObject> weakestFirst =
        List.of(
            object("deployment", ",'at':'2026-03-02T11:00:00Z'", NOW),
            object("deployment", ",'status':'failure'", NOW),
            object("deployment", ",'at':'2026-03-01T11:00:00Z'", NOW.plusMillis(1)),
            object("deployment", ",'status':'void'", TEN));

    assertThat(weakestFirst.stream().map(report -> report.origin().version()).toList())
        .isSorted()
        .doesNotHaveDuplicates();
  }

  @Test
  void onlyTheStatusReopenedUndoesAResolution() {
    String resolved = OPENED + ",'resolved_at':'2026-03-02T11:00:00Z'";
    Instant late = Instant.parse("2099-01-01T00:00:00Z");
    long storedByFirstRelease = Versions.latest(TEN, 1, 0);

    assertThat(
            List.of(
                incidentVersion(OPENED, late),
                incidentVersion(OPENED + ",'title':'Corrected'", late.plusMillis(1)),
                storedByFirstRelease,
                incidentVersion(resolved, NOW),
                incidentVersion(OPENED + ",'status':'reopened'", NOW.plusMillis(1)),
                incidentVersion(resolved + ",'title':'Again'", NOW.plusMillis(2)),
                incidentVersion(OPENED + ",'status':'void'", TEN)))
        .isSorted()
        .doesNotHaveDuplicates();
  }

  private static long incidentVersion(String fields, Instant receivedAt) {
    return object("incident", fields, receivedAt).origin().version();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          deployment | ,'id':'8'                   | field 'id' occurs twice
          deployment | ,'commit':'3f9c2a'          | 7 to 64 hex digits, or be left out; got '3f9c2a'
          deployment | ,'version':['1']            | field 'version' must be a string
          deployment | ,'repository':'https://h/a' | such as acme/orders
          deployment | ,'at':'2026-03-02T10:00:00' | field 'at' must be a time with an offset
          deployment | ,'at':'2026-03-03T12:00:01Z'| field 'at' is over a day after now
          deployment | ,                           | not well-formed JSON
          incident   | ,'opened_at':'2026-03-02T10:00:00Z','resolved_at':'2026-03-02T10:30:00+01:00' | is before 'opened_at'
          incident   | ,'opened_at':'2026-03-02T10:00:00Z','resolved_at':'2026-03-02T10:30:00Z','status':'reopened' | remove one
          ""         | ""                          | /api/{org}/deployments
          """)
  void saysWhatIsWrongWithAReport(String type, String more, String expected) {
    assertThat(error(type, body(more), ContentType.JSON).orElseThrow()).contains(expected);
  }

  /**
   * Each character of an id stands for one byte of the body. The job would store all of these ids
   * with U+FFFD.
   */
  @ParameterizedTest
  @CsvSource({"\\ud800", "\\u0000", "\u00c1\u0081"})
  void rejectsAnIdThatCannotBeStoredAsItIs(String id) {
    byte[] body = ("{\"id\":\"a" + id + "\",\"service\":\"orders\"}").getBytes(ISO_8859_1);

    assertThat(error("deployment", body, ContentType.JSON)).get().asString().contains("'id'");
  }

  @Test
  void rejectsAFormAHugeBodyAndATokenThatNoHeaderCanHold() {
    assertThat(error("deployment", body(""), ContentType.JSON)).isEmpty();
    assertThat(error("deployment", body(""), ContentType.FORM).orElseThrow())
        .contains("application/json");
    assertThat(error("deployment", body(" ".repeat(40_000)), ContentType.JSON).orElseThrow())
        .contains("32768 bytes");
    assertThat(new ApiProvider().validateSecret(new Secret("two words"))).isPresent();
  }
}
