package dev.hookline.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An alert of Alertmanager or Grafana, from its start until it is resolved. A resolved state wins
 * over a firing state, whichever arrives last.
 *
 * @param id consists of the fingerprint and the alert's start time in epoch milliseconds
 * @param fingerprint the sender's hash of the labels
 * @param severity the label {@code severity}; {@code unset} if there is none
 * @param labels each as {@code name=value}
 * @param resolvedAt null until a notification reports the alert as resolved
 * @param url the page of its rule; may be empty
 */
public record ServiceAlert(
    Origin origin,
    String id,
    String fingerprint,
    String title,
    String severity,
    List<String> labels,
    Instant startedAt,
    @Nullable Instant resolvedAt,
    String url)
    implements ModelObject {

  public ServiceAlert {
    id = Limits.id(id);
    fingerprint = Limits.id(fingerprint);
    title = Limits.text(title);
    severity = Limits.text(severity);
    labels = Limits.list(labels);
    url = Limits.url(url);
  }

  /** Returns the value of a label; empty if the alert does not have the label. */
  public String label(String name) {
    String prefix = name + "=";
    return labels.stream()
        .filter(label -> label.startsWith(prefix))
        .map(label -> label.substring(prefix.length()))
        .findFirst()
        .orElse("");
  }

  /**
   * Returns the name of the incident that this alert opens, such as {@code checkout#1830274651}.
   */
  public String key(String service) {
    return service + "#" + Integer.toUnsignedString(id.hashCode());
  }
}
