package dev.hookline.facts.row;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An incident with the deployment that caused it: a row of {@code fact_incidents}.
 *
 * @param services services that the incident may be about
 * @param service service of the deployment that caused the incident, or else the only entry of
 *     {@code services}
 * @param resolvedAt null while the incident is open
 * @param counted whether the incident counts as the failure of a deployment
 * @param whyNot the reason if it does not
 * @param correction the reason given in the catalog for manually correcting the incident's cause;
 *     null if there is no correction
 */
public record IncidentFact(
    String org,
    Ids ids,
    String title,
    List<String> services,
    @Nullable String service,
    Instant openedAt,
    @Nullable Instant resolvedAt,
    CausedBy cause,
    boolean counted,
    @Nullable String whyNot,
    @Nullable String correction)
    implements Fact {

  /**
   * How the provider, the events and other rows refer to an incident.
   *
   * @param source provider, such as github or jira
   * @param incidentId the provider's id of the issue or incident
   * @param incidentKey opaque id, unique in the organisation
   * @param issueKey such as acme/shop#12 or SHOP-12
   * @param entityId {@code entity_id} of its events, such as {@code issue:1234} or {@code
   *     incident:12}
   */
  public record Ids(
      String source,
      String incidentId,
      String incidentKey,
      String issueKey,
      String entityId,
      String url) {}

  /**
   * The production deployment that caused an incident.
   *
   * @param deploymentSource provider of the deployment, as two providers may use the same id
   * @param linkMethod how the deployment was found: {@code correction}, {@code named} (in the
   *     incident's text) or {@code time}
   */
  public record CausedBy(
      @Nullable String deploymentId,
      String deploymentSource,
      @Nullable String deploymentKey,
      @Nullable String linkMethod) {

    /** The columns of an incident that no deployment caused. */
    public static final CausedBy NONE = new CausedBy(null, "", null, null);
  }
}
