package dev.hookline.standalone.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.ExitCode;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a demo.
 *
 * @param json the output of {@code demo --json}
 * @param failedAuditFields the names of the audit's counts that should be 0 but are not
 */
record DemoReport(ObjectNode json, List<String> failedAuditFields) {

  /**
   * The JSON field that says whether the TaskManager was killed during a checkpoint. It is absent
   * with {@code --installation}, because the demo then kills nothing.
   */
  static final String KILLED_IN_CHECKPOINT = "checkpoint_in_progress_at_kill";

  /**
   * The JSON fields with the shop's revenue as it was sent and as the rollup has summed it. Both
   * are absent if the demo created no rollup.
   */
  static final String SENT_CENTS = "sent_cents";

  static final String ROLLUP_CENTS = "rollup_cents";

  int exitCode() {
    if (!failures().isEmpty()) {
      return ExitCode.CHECK_FAILED;
    }
    return isSettled() ? ExitCode.OK : ExitCode.ERROR;
  }

  /** Returns a summary line that matches the exit code and names the failed checks. */
  String verdict() {
    return switch (exitCode()) {
      case ExitCode.OK ->
          "demo passed: every acknowledged delivery is counted exactly once"
              + (json.has(KILLED_IN_CHECKPOINT)
                  ? ", though a TaskManager was killed in a checkpoint"
                  : "");
      case ExitCode.CHECK_FAILED -> "demo failed: " + String.join(", ", failures());
      default ->
          "demo inconclusive: the audit did not settle; run 'audit' once the job and the worker"
              + " have caught up";
    };
  }

  /**
   * Lists the failed checks. If the job has not caught up, missing rows may still arrive, so only
   * unexpected and duplicate rows count as failures.
   */
  private List<String> failures() {
    List<String> failures = new ArrayList<>();
    addUnlessZero(failures, "invented");
    if (!isSettled()) {
      addUnlessZero(failures, "audit.duplicates");
      return failures;
    }
    addUnlessZero(failures, "lost");
    if (count(ROLLUP_CENTS) != count(SENT_CENTS)) {
      failures.add("the rollup differs from the sender's sum");
    }
    if (!json.path(KILLED_IN_CHECKPOINT).asBoolean(true)) {
      failures.add(KILLED_IN_CHECKPOINT + " is false");
    }
    if (count("audit.accepted") == 0) {
      failures.add("the audit found no events");
    }
    failedAuditFields.forEach(field -> addUnlessZero(failures, "audit." + field));
    return failures;
  }

  private void addUnlessZero(List<String> failures, String path) {
    if (count(path) != 0) {
      failures.add(path + " is " + count(path));
    }
  }

  private long count(String path) {
    return json.at("/" + path.replace('.', '/')).asLong();
  }

  private boolean isSettled() {
    return json.at("/audit/settled").asBoolean();
  }
}
