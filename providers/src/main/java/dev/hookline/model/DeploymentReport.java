package dev.hookline.model;

import java.time.Instant;

/**
 * A deployment that was reported to Hookline, through its API or by {@linkplain FluxReportIds
 * Flux}. Of several reports with the same id the newest wins, except that a withdrawal (status
 * {@code void}) always wins. A retry of an earlier report does not count as newer.
 *
 * @param id the sender's id, unique in the organisation
 * @param repository full name, such as {@code acme/orders}; empty if not reported
 * @param commit deployed commit, 7 to 64 lower-case hex digits; empty if not reported
 * @param environment as reported; {@code production} if not reported
 * @param status {@code success}, {@code failure} or {@code void}
 * @param at when the deployment ended; the time of receipt if not reported
 * @param deployedVersion the report's {@code version}, such as 1.4.2; may be empty
 * @param url its page; may be empty
 * @param assumedAt the receipt of a report without a time, and otherwise the epoch. It is in the
 *     sorting key, so that a correction does not replace the row with the deployment's time.
 */
public record DeploymentReport(
    Origin origin,
    String id,
    String service,
    String repository,
    String commit,
    String environment,
    String status,
    Instant at,
    String deployedVersion,
    String url,
    Instant assumedAt)
    implements ModelObject {
  public DeploymentReport {
    id = Limits.id(id);
    service = Limits.text(service);
    repository = Limits.text(repository);
    commit = Limits.id(commit);
    environment = Limits.text(environment);
    status = Limits.text(status);
    deployedVersion = Limits.text(deployedVersion);
    url = Limits.url(url);
  }
}
