package dev.hookline.model;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The newest state of an incident that an on-call tool reports for a service.
 *
 * @param id the provider's id
 * @param number number that people use; 0 if there is none
 * @param service service, as the provider names it
 * @param urgency {@code high} or {@code low}; empty if unknown
 * @param createdAt when it was triggered
 * @param resolvedAt when it was last resolved
 * @param mergedInto id of the incident that it was merged into; may be empty
 * @param url its page
 */
public record Incident(
    Origin origin,
    String id,
    long number,
    String service,
    String title,
    String urgency,
    Instant createdAt,
    @Nullable Instant resolvedAt,
    String mergedInto,
    String url)
    implements ModelObject {

  public Incident {
    id = Limits.id(id);
    service = Limits.text(service);
    title = Limits.text(title);
    urgency = Limits.text(urgency);
    mergedInto = Limits.id(mergedInto);
    url = Limits.url(url);
  }

  /** Returns the incident's display name, such as {@code Checkout#12}. */
  public String key() {
    return service + "#" + number;
  }
}
