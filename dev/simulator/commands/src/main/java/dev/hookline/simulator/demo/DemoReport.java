package dev.hookline.simulator.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.ExitCode;
import java.util.ArrayList;
import java.util.List;

/**
 * What a demo found.
 *
 * @param json the fields of {@code demo --json}, the audit's report among them
 * @param check the sender's history against the rows
 * @param settled whether the audit has settled; else it decides nothing
 * @param audited whether the audit found nothing wrong
 * @param withKill whether a worker had to be killed in a checkpoint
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
          "aggregate_difference",
          "view_difference");

  /**
   * 0 good, 1 wrong, 2 undecided. Until the audit has settled, a missing row may still arrive, but
   * a surplus row is already wrong. In the demo's own stack, physical duplicates are wrong too,
   * because no replay was made.
   */
  int exitCode() {
    boolean wrong =
        check.hasTooMany()
            || (settled && !(audited && check.lost().isEmpty()))
            || (withKill && settled && (!killedInCheckpoint() || count("physical_duplicates") != 0))
            || (withKill && settled && count("view_difference") != 0);
    if (wrong) {
      return ExitCode.CHECK_FAILED;
    }
    return settled ? ExitCode.OK : ExitCode.ERROR;
  }

  /** One line that agrees with the exit code and names what is wrong. */
  String verdict() {
    return switch (exitCode()) {
      case ExitCode.OK ->
          "demo passed: every acknowledged delivery is counted exactly once"
              + (withKill ? ", though a worker was killed in a checkpoint" : "");
      case ExitCode.CHECK_FAILED -> "demo failed: " + String.join(", ", wrong());
      default ->
          "demo inconclusive: the audit did not settle; run 'audit' once the job has read"
              + " everything";
    };
  }

  private List<String> wrong() {
    List<String> wrong = new ArrayList<>();
    addNumbers(wrong, "", json);
    if (withKill && !killedInCheckpoint()) {
      wrong.add("checkpoint_in_progress_at_kill is false");
    }
    if (!settled) {
      wrong.add("the audit did not settle");
    }
    addNumbers(wrong, "audit.", json.path("audit"));
    if (wrong.isEmpty()) {
      wrong.add("the audit");
    }
    return wrong;
  }

  private static void addNumbers(List<String> wrong, String prefix, JsonNode object) {
    for (String name : MUST_BE_ZERO) {
      long count = object.path(name).asLong();
      if (count != 0) {
        wrong.add(prefix + name + " is " + count);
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
