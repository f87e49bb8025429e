package dev.hookline.simulator.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.ExitCode;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a demo.
 *
 * @param json the output of {@code demo --json}
 * @param settled whether the audit caught up; otherwise it is inconclusive
 * @param audited whether the audit passed
 * @param withKill whether a TaskManager had to be killed during a checkpoint
 */
record DemoReport(
    ObjectNode json, HistoryCheck check, boolean settled, boolean audited, boolean withKill) {

  private static final List<String> MUST_BE_ZERO =
      List.of(
          "lost",
          "invented",
          "doubled",
          "duplicates",
          "payload_mismatch",
          "physical_duplicates",
          "expired",
          "fact_difference",
          "aggregate_difference",
          "view_difference");

  /**
   * Returns the exit code. Until the audit has settled, a missing row may still arrive, but a
   * surplus row already fails. In the demo's own stack physical duplicates fail too, because
   * nothing was replayed.
   */
  int exitCode() {
    boolean problems =
        check.hasTooMany()
            || (settled && !(audited && check.lost().isEmpty()))
            || (withKill && settled && (!killedInCheckpoint() || count("physical_duplicates") != 0))
            || (withKill && settled && count("view_difference") != 0);
    if (problems) {
      return ExitCode.CHECK_FAILED;
    }
    return settled ? ExitCode.OK : ExitCode.ERROR;
  }

  /** Returns a summary line that matches the exit code and names the failed checks. */
  String verdict() {
    return switch (exitCode()) {
      case ExitCode.OK ->
          "demo passed: every acknowledged delivery is counted exactly once"
              + (withKill ? ", though a TaskManager was killed in a checkpoint" : "");
      case ExitCode.CHECK_FAILED -> "demo failed: " + String.join(", ", problems());
      default ->
          "demo inconclusive: the audit did not settle; run 'audit' once the job and the worker"
              + " have caught up";
    };
  }

  private List<String> problems() {
    List<String> problems = new ArrayList<>();
    addNumbers(problems, "", json);
    if (withKill && !killedInCheckpoint()) {
      problems.add("checkpoint_in_progress_at_kill is false");
    }
    if (!settled) {
      problems.add("the audit did not settle");
    }
    addNumbers(problems, "audit.", json.path("audit"));
    if (problems.isEmpty()) {
      problems.add("the audit");
    }
    return problems;
  }

  private static void addNumbers(List<String> problems, String prefix, JsonNode object) {
    for (String name : MUST_BE_ZERO) {
      long count = object.path(name).asLong();
      if (count != 0) {
        problems.add(prefix + name + " is " + count);
      }
    }
  }

  private boolean killedInCheckpoint() {
    return json.path("checkpoint_in_progress_at_kill").asBoolean();
  }

  private long count(String field) {
    return json.path(field).asLong();
  }
}
