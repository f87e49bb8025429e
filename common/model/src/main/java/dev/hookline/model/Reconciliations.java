package dev.hookline.model;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/**
 * The ids of Flux's {@link DeploymentReport reports}. Flux reports a target, such as a
 * Kustomization in one cluster, at each interval. Only a new revision is a deployment.
 *
 * <p>An id such as {@code 20261102-3f9c2ab1c0de-090000} has the day in UTC, the target, and the
 * time of day. So the table keeps a target's reports of one day together, and in order.
 */
public final class Reconciliations {
  /** The provider's name. */
  public static final String SOURCE = "flux";

  /** The length of an id's day and target. */
  public static final int PREFIX_LENGTH = 21;

  private static final int TARGET_LENGTH = 12;
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("yyyyMMdd").withZone(ZoneOffset.UTC);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HHmmss").withZone(ZoneOffset.UTC);

  private Reconciliations() {}

  /** Returns the id of a report. The target's hash must end with at least 12 hex digits. */
  public static String id(String targetHash, Instant at) {
    String target = targetHash.substring(targetHash.length() - TARGET_LENGTH);
    return DAY.format(at) + "-" + target + "-" + TIME.format(at);
  }

  /** Returns whether a report is from Flux. */
  public static boolean includes(DeploymentReport report) {
    return report.origin().source().equals(SOURCE);
  }

  /** Returns the target of a report from Flux. */
  public static String targetOf(DeploymentReport report) {
    return report.id().substring(PREFIX_LENGTH - TARGET_LENGTH, PREFIX_LENGTH);
  }
}
