package dev.hookline.provider.api;

import dev.hookline.model.DeploymentReport;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Reads a deployment or incident report that was sent to Hookline's HTTP API, and fills in the
 * defaults. The gateway has already validated the report.
 */
final class ReportReader {
  static final String DEPLOYMENT = "deployment";
  static final String INCIDENT = "incident";
  static final String REOPENED = "reopened";
  static final String VOID = "void";

  static final PathTree FIELDS = PathTree.of(ReportValidator.fieldNames());

  private ReportReader() {}

  /**
   * Returns a report's event time. For a deployment that is {@code at}. For an incident it is
   * {@code resolved_at}, or {@code opened_at} if the incident is unresolved.
   */
  static Optional<Instant> time(String eventType, Fields fields) {
    return eventType.equals(INCIDENT)
        ? fields.time("resolved_at").or(() -> fields.time("opened_at"))
        : fields.time("at");
  }

  static List<ModelObject> read(ParsedEvent event) {
    if (event.fields().string("id").isEmpty()) {
      return List.of();
    }
    return switch (event.type()) {
      case DEPLOYMENT -> List.of(deployment(event));
      case INCIDENT ->
          event
              .fields()
              .time("opened_at")
              .map(at -> List.of(incident(event, at)))
              .orElse(List.of());
      default -> List.of();
    };
  }

  private static ModelObject deployment(ParsedEvent event) {
    Fields fields = event.fields();
    String environment = fields.string("environment");
    String status = fields.string("status");
    return new DeploymentReport(
        origin(event, status.equals("failure")),
        fields.string("id"),
        fields.string("service"),
        fields.string("repository"),
        fields.string("commit").toLowerCase(Locale.ROOT),
        environment.isEmpty() ? "production" : environment,
        status.isEmpty() ? "success" : status,
        fields.time("at").orElse(event.receipt().receivedAt()),
        fields.string("version"),
        fields.text("url"),
        fields.time("at").isPresent() ? Instant.EPOCH : event.receipt().receivedAt());
  }

  private static ModelObject incident(ParsedEvent event, Instant openedAt) {
    Fields fields = event.fields();
    Optional<Instant> resolvedAt = fields.time("resolved_at");
    // The report that opens an incident may arrive after the report that resolves it, and must not
    // replace it. Only the status "reopened" undoes a resolution.
    boolean isOpening = resolvedAt.isEmpty() && fields.string("status").isEmpty();
    return new IncidentReport(
        isOpening
            ? event.provisional(event.receipt().receivedAt())
            : origin(event, resolvedAt.isPresent()),
        fields.string("id"),
        fields.string("service"),
        fields.string("title"),
        fields.string("severity"),
        openedAt,
        resolvedAt.orElse(null),
        fields.string("deployment"),
        fields.string("status").equals(VOID),
        fields.text("url"));
  }

  /**
   * Returns the {@link Origin} whose version decides between reports of the same deployment or
   * incident. A report with the status {@code void} always wins, and otherwise the one received
   * last. The times in the body are not used, because a correction may set an earlier time.
   *
   * @param winsTie whether this report wins against another that was received in the same
   *     millisecond
   */
  private static Origin origin(ParsedEvent event, boolean winsTie) {
    Instant receivedAt = event.receipt().receivedAt();
    return event.fields().string("status").equals(VOID)
        ? event.earliest(receivedAt)
        : event.latest(receivedAt, winsTie ? 1 : 0);
  }
}
