package dev.hookline.importer.gitlab;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.importer.host.GraphQl;
import dev.hookline.importer.host.PullRequestBranches;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lists a project's merge requests, and reads their sizes, commits and notes in batches. */
final class MergeRequestPages {
  private static final String QUERY = "MergeRequests";

  /**
   * The number of merge requests per query, which must match {@code MergeRequests.graphql}. It is
   * small, because GitLab computes a diff for each and ends a query after 30 seconds.
   */
  private static final int BATCH_SIZE = 25;

  private final ProjectStep project;
  private final PullRequestBranches branches;
  private final List<JsonNode> pending = new ArrayList<>();

  /** How many of the pending merge requests the last query asked for. */
  private int requested;

  MergeRequestPages(ProjectStep project, PullRequestBranches branches) {
    this.project = project;
    this.branches = branches;
  }

  void emitAll() {
    project.list("/merge_requests?state=all&updated_after=" + project.since()).forEach(this::add);
    while (!pending.isEmpty()) {
      emitBatch();
    }
  }

  private void add(JsonNode mergeRequest) {
    pending.add(mergeRequest);
    if (pending.size() == BATCH_SIZE) {
      emitBatch();
    }
  }

  /**
   * Reads the details of the first few pending merge requests, emits them, and removes them from
   * {@code pending}. A merge request whose details cannot be read is emitted without them.
   */
  private void emitBatch() {
    Map<String, JsonNode> details = new HashMap<>();
    project.attempt(
        "the size, commits and notes of merge request",
        pending.get(0),
        () ->
            project
                .query(QUERY, this::variables)
                .path("nodes")
                .forEach(node -> details.put(iid(node), node)));
    if (details.isEmpty()) {
      requireWorkingQuery();
    }
    List<JsonNode> batch = pending.subList(0, requested);
    project.forEach(
        "merge request",
        batch.stream(),
        listed -> emit(listed, details.getOrDefault(iid(listed), object())));
    batch.clear();
  }

  /**
   * Checks that the GraphQL query works at all, by asking for a merge request that does not exist.
   * A failure ends the import step, because otherwise all merge requests would be sent without
   * their details, and no later import would add those.
   */
  private void requireWorkingQuery() {
    project.query(QUERY, failures -> object("iids", List.of("0")));
  }

  /**
   * Returns the GraphQL variables that select the pending merge requests. Because a large query may
   * time out, the first retry selects only a quarter of them, and the second retry only one.
   */
  private ObjectNode variables(int failures) {
    requested = Math.max(1, pending.size() >> (2 * failures));
    return object("iids", pending.stream().limit(requested).map(MergeRequestPages::iid).toList());
  }

  private void emit(JsonNode listed, JsonNode details) {
    List<JsonNode> notes =
        GraphQl.nodes(details.path("notes"), cursor -> notesAfter(listed, cursor))
            .sorted(Comparator.comparing(note -> time(note, "/createdAt")))
            .toList();
    MergeRequestEvents events = new MergeRequestEvents(project, listed, details);
    events.emitAll(notes);
    events.addBranch(branches);
  }

  private JsonNode notesAfter(JsonNode listed, String cursor) {
    ObjectNode variables = object("iids", List.of(iid(listed)), "cursor", cursor);
    return project.query(QUERY, failures -> variables).at("/nodes/0/notes");
  }

  private static String iid(JsonNode mergeRequest) {
    return mergeRequest.path("iid").asText();
  }
}
