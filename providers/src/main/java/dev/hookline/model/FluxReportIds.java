package dev.hookline.model;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/**
 * Builds and parses the ids of the {@linkplain DeploymentReport deployment reports} from Flux. Flux
 * sends a report at every reconciliation of a target, such as a Kustomization in one cluster, but
 * only a report with a new revision is a deployment.
 *
 * <p>An id such as {@code 20261102-3f9c2ab1c0de-090000} consists of the day in UTC, a hash of the
 * target, and the time of day. So a target's reports of one day are adjacent in the table, in
 * chronological order.
 */
public final class FluxReportIds {
  /** The source name of Flux's events. */
  public static final String SOURCE = "flux";

  /**
   * The length of an id without its time of day, such as {@code 20261102-3f9c2ab1c0de}. All reports
   * for one Flux target on one day share this prefix.
   */
  public static final int PREFIX_LENGTH = 21;

  private static final int TARGET_LENGTH = 12;
  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("yyyyMMdd").withZone(ZoneOffset.UTC);
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HHmmss").withZone(ZoneOffset.UTC);

  private FluxReportIds() {}

  /**
   * Builds the id of a Flux report from its time and the last 12 hex digits of {@code targetHash}.
   */
  public static String id(String targetHash, Instant at) {
    String target = targetHash.substring(targetHash.length() - TARGET_LENGTH);
    return DAY.format(at) + "-" + target + "-" + TIME.format(at);
  }

  public static boolean isFromFlux(DeploymentReport report) {
    return report.origin().source().equals(SOURCE);
  }

  /** Returns the part of a Flux report's id that identifies its target, such as a Kustomization. */
  public static String targetOf(DeploymentReport report) {
    return report.id().substring(PREFIX_LENGTH - TARGET_LENGTH, PREFIX_LENGTH);
  }
}
