package dev.hookline.facts.ci;

import dev.hookline.model.WorkflowRun;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The parent-child relationships between the pipelines of one repository. A child pipeline counts
 * as part of its parent, or as a run of its own while the parent is unknown.
 */
public final class RunTree {
  /**
   * The maximum number of ancestors to follow, which guards against cycles. GitLab itself allows
   * two levels of children.
   */
  private static final int MAX_DEPTH = 8;

  private final Map<Long, WorkflowRun> runsById = new HashMap<>();

  public RunTree(Collection<WorkflowRun> runs) {
    runs.forEach(run -> runsById.put(run.runId(), run));
  }

  /** Returns the known parent of a run, the parent's parent, and so on. */
  public List<WorkflowRun> ancestorsOf(long runId) {
    List<WorkflowRun> ancestors = new ArrayList<>();
    WorkflowRun parent = parentOf(runId);
    while (parent != null && ancestors.size() < MAX_DEPTH) {
      ancestors.add(parent);
      parent = parentOf(parent.runId());
    }
    return ancestors;
  }

  /** Returns the id of the topmost ancestor; for a run without a known parent, its own id. */
  long rootOf(long runId) {
    List<WorkflowRun> ancestors = ancestorsOf(runId);
    return ancestors.isEmpty() ? runId : ancestors.get(ancestors.size() - 1).runId();
  }

  private @Nullable WorkflowRun parentOf(long runId) {
    WorkflowRun run = runsById.get(runId);
    return run == null ? null : runsById.get(run.parentRunId());
  }
}
