package dev.hookline.model;

import java.util.List;

/**
 * Who is assigned to a pull request, and who is asked to review it.
 *
 * @param assigneeIds accounts that it is assigned to
 * @param requestedReviewerLogins logins of the requested reviewers
 * @param requestedTeams short names of the teams that are asked for a review
 * @param knowsRequests whether the event lists the requested reviewers; false for an imported event
 */
public record Participants(
    List<String> assigneeIds,
    List<String> requestedReviewerLogins,
    List<String> requestedTeams,
    boolean knowsRequests) {

  public static final Participants UNKNOWN =
      new Participants(List.of(), List.of(), List.of(), false);

  public Participants {
    assigneeIds = Limits.list(assigneeIds);
    requestedReviewerLogins = Limits.list(requestedReviewerLogins);
    requestedTeams = Limits.list(requestedTeams);
  }
}
