package dev.hookline.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An incident that was reported to Hookline's API. Of several reports with the same id the newest
 * wins, with two exceptions: a withdrawal always wins, and a resolved incident becomes open again
 * only through a report with the status {@code reopened}. A retry of an earlier report does not
 * count as newer.
 *
 * @param id the sender's id, unique in the organisation
 * @param severity as reported; may be empty
 * @param resolvedAt null while it is open
 * @param deployment id of the {@link DeploymentReport} that caused it; may be empty
 * @param isVoid whether the report was withdrawn
 * @param url its page; may be empty
 */
public record IncidentReport(
    Origin origin,
    String id,
    String service,
    String title,
    String severity,
    Instant openedAt,
    @Nullable Instant resolvedAt,
    String deployment,
    boolean isVoid,
    String url)
    implements ModelObject {
  public IncidentReport {
    id = Limits.id(id);
    service = Limits.text(service);
    title = Limits.text(title);
    severity = Limits.text(severity);
    deployment = Limits.id(deployment);
    url = Limits.url(url);
  }
}
