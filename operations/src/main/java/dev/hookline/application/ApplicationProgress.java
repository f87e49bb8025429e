package dev.hookline.application;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * How far an application has processed the rows that the job wrote. The status and the alert rules
 * read it. Times are on ClickHouse's clock.
 *
 * @param organisations returns the progress of any organisation, or of {@link #ALL_ORGANISATIONS}
 * @param figures for the status report, by names such as {@code failed_scopes}
 * @param statusRows the rows that the application adds to {@code hookline status}, by label
 * @param statusFields the fields that it adds to {@code hookline status --json}, in their order
 */
public record ApplicationProgress(
    Instant readAt,
    Function<String, Organisation> organisations,
    Map<String, Double> figures,
    Map<String, String> statusRows,
    Map<String, JsonNode> statusFields) {

  /** The value of an {@code org} argument that selects all organisations. */
  public static final String ALL_ORGANISATIONS = "";

  /** The progress without an application, where data is complete once the job has written it. */
  public static final ApplicationProgress NONE =
      new ApplicationProgress(
          Instant.EPOCH, org -> Organisation.CURRENT, Map.of(), Map.of(), Map.of());

  /**
   * The progress of one organisation, or of all.
   *
   * @param currentAt the rows that the job wrote before this time are processed
   * @param work what remains to be done for later rows; it completes "waiting for ..."
   * @param summary a sentence that says up to which time the results are current
   * @param lag a message with advice, if the results are lagging
   * @param lagWithoutWorker the same, for when the worker is down
   * @param warnings a sentence for each lag and failure
   * @param warningsWithErrors the same with the error messages, which may contain personal data
   */
  public record Organisation(
      Instant currentAt,
      String work,
      Optional<String> summary,
      Optional<String> lag,
      Optional<String> lagWithoutWorker,
      Optional<Failure> failure,
      List<String> warnings,
      List<String> warningsWithErrors) {

    private static final Organisation CURRENT =
        new Organisation(
            Instant.MAX,
            "",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of());

    /** Returns {@link #work}, unless the rows that were written up to this time are processed. */
    public Optional<String> pendingWork(Instant writtenAt) {
      return currentAt.isAfter(writtenAt) ? Optional.empty() : Optional.of(work);
    }
  }

  /**
   * A failure that has left results stale.
   *
   * @param work what has failed; it completes "waiting for ..."
   * @param reason a message with advice
   */
  public record Failure(String work, String reason) {}

  public Organisation of(String org) {
    return organisations.apply(org);
  }
}
