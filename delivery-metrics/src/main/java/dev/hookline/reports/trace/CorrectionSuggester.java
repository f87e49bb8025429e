package dev.hookline.reports.trace;

import dev.hookline.facts.catalog.Correction;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.correction.CorrectionCheck;
import dev.hookline.reports.correction.CorrectionLine;
import dev.hookline.reports.trace.TracePage.Offer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Suggests entries for the catalog's {@code corrections} list, with which a user can override what
 * Hookline concluded about an incident or a deployment, for example that it failed. Nothing is
 * suggested for an incident or deployment that already has a correction, because only the first
 * correction applies.
 */
final class CorrectionSuggester {

  /**
   * The placeholder for the reason in a suggested correction. Its angle brackets cause it to be
   * quoted in YAML, so the user can replace it with a text that contains a comma or a colon.
   */
  private static final String REASON = "<your reason>";

  private final CorrectionCheck check;

  CorrectionSuggester(CorrectionCheck check) {
    this.check = check;
  }

  List<Offer> forIncident(ResultRow incident) {
    if (incident.has("correction")) {
      return List.of();
    }
    // Prefer the id for PagerDuty and Alertmanager, because their key contains the name of a
    // service, which can change.
    boolean isPage = List.of("pagerduty", "alertmanager").contains(incident.text("source"));
    String name = incident.text(isPage ? "incident_id" : "issue_key");
    if (check.incidentsNamed(List.of(name)).size() != 1) {
      name = incident.text("incident_key");
    }
    List<Offer> offers = new ArrayList<>();
    if (incident.isTrue("counted")) {
      offers.add(offer("No deployment caused it", causedBy(name, "")));
    }
    String claim = incident.isTrue("counted") ? "Another deployment" : "A deployment";
    offers.add(offer(claim + " caused it; its page has the id", causedBy(name, "<id>")));
    return offers;
  }

  List<Offer> forDeployment(ResultRow deployment) {
    if (deployment.has("correction") || !deployment.has("succeeded_at")) {
      return List.of();
    }
    String name = uniqueName(deployment);
    String service = deployment.text("service");
    if (!deployment.has("rollout_id")) {
      return List.of(offer("It went to production", ofDeployment(name, service, true, null)));
    }
    boolean failed = deployment.isTrue("failed");
    return List.of(
        offer(failed ? "It did not fail" : "It failed", ofDeployment(name, service, null, !failed)),
        offer("It should not count", ofDeployment(name, service, false, null)));
  }

  private String uniqueName(ResultRow deployment) {
    String id = deployment.text("deployment_id");
    long inService =
        check.deploymentsNamed(List.of(id)).stream()
            .filter(row -> row.text("service").equals(deployment.text("service")))
            .count();
    return inService > 1 ? deployment.text("source") + ":" + id : id;
  }

  private static Correction causedBy(String incident, String deployment) {
    return new Correction(incident, deployment, "", /* counts= */ null, /* failed= */ null, REASON);
  }

  private static Correction ofDeployment(
      String name, String service, @Nullable Boolean counts, @Nullable Boolean failed) {
    return new Correction("", name, service, counts, failed, REASON);
  }

  private static Offer offer(String claim, Correction correction) {
    return new Offer(claim, "  - " + CorrectionLine.of(correction));
  }
}
