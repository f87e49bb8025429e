package dev.hookline.provider.gitlab;

import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.ExtractedEvent;
import dev.hookline.provider.NormalizedEvent.Credit;
import dev.hookline.provider.NormalizedEvent.Subject;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** Reads GitLab's payloads. Maps entities and actions to GitHub's names, which the views use. */
final class GitLabPayloads {
  private static final String ID = "object_attributes.id";
  private static final String ACTION = "object_attributes.action";
  private static final String STATUS = "object_attributes.status";
  private static final String CREATED = "object_attributes.created_at";
  private static final String UPDATED = "object_attributes.updated_at";
  private static final String ACTIONED = "object_attributes.actioned_at";
  private static final String FINISHED = "object_attributes.finished_at";
  private static final String WAS_DRAFT = "changes.draft.previous";
  private static final String IS_DRAFT = "changes.draft.current";

  static final String DEFAULT_BRANCH = "project.default_branch";

  /** The fields to read from every event. */
  static final List<String> PATHS =
      List.of(
          ID,
          ACTION,
          STATUS,
          CREATED,
          UPDATED,
          ACTIONED,
          GitLabProvider.DELIVERED_AT,
          FINISHED,
          WAS_DRAFT,
          IS_DRAFT,
          DEFAULT_BRANCH,
          "project.id",
          "project_id",
          "project.path_with_namespace",
          "user.id",
          "user.username",
          "user_id",
          "user_username",
          "merge_request.id",
          "issue.id",
          "deployment_id",
          "status",
          "status_changed_at",
          "action",
          "created_at",
          "released_at");

  /**
   * Matches the usernames of access tokens, service accounts and GitLab's own bots. Payloads do not
   * mark bots.
   */
  private static final Pattern BOT =
      Pattern.compile(
          "(gitlab_security_policy_)?(project|group)_?\\d+_bot.*|service_account_.*|.*\\[bot]"
              + "|GitLabDuo.*|GitLab-(Security|Admin)-Bot|(alert|support|automation)-bot",
          Pattern.CASE_INSENSITIVE);

  private static final List<String> ACCOUNT_LISTS =
      List.of("assignees", "reviewers", "changes.assignees.previous", "changes.reviewers.previous");

  private GitLabPayloads() {}

  /** Adds the fields that {@link #namedAccounts} reads, and each reviewer's state. */
  static PathTree withAccounts(PathTree tree) {
    ACCOUNT_LISTS.forEach(
        list -> tree.withElements(list, List.of("id", "username", "state"), user -> true));
    return tree;
  }

  /** Returns the current and former assignees and reviewers of an issue or merge request. */
  static List<Actor> namedAccounts(Fields fields) {
    return ACCOUNT_LISTS.stream()
        .flatMap(list -> fields.elements(list).stream())
        .map(user -> account(user.id("id"), user.string("username")))
        .toList();
  }

  static ExtractedEvent extract(String eventType, Fields fields) {
    String action =
        switch (eventType) {
          case "pipeline" -> fields.string(STATUS);
          case "deployment" -> fields.string("status");
          case "build" -> fields.string("build_status");
          case "release" -> fields.string("action");
          default -> action(fields);
        };
    return new ExtractedEvent(
        new Subject(
            action,
            fields.number("project.id").orElse(fields.number("project_id").orElse(0)),
            fields.string("project.path_with_namespace"),
            actor(fields),
            entity(eventType, fields)),
        timePaths(eventType, action).stream()
            .flatMap(path -> fields.time(path).stream())
            .findFirst()
            .or(() -> fields.time(GitLabProvider.DELIVERED_AT)),
        Credit.NOTHING);
  }

  static boolean isBot(String username) {
    return BOT.matcher(username).matches();
  }

  private static String action(Fields fields) {
    String action = fields.string(ACTION);
    if (action.equals("update") && fields.isTrue(WAS_DRAFT) != fields.isTrue(IS_DRAFT)) {
      return fields.isTrue(IS_DRAFT) ? "converted_to_draft" : "ready_for_review";
    }
    return switch (action) {
      case "open" -> "opened";
      case "close" -> "closed";
      case "reopen" -> "reopened";
      default -> action;
    };
  }

  private static List<String> timePaths(String eventType, String action) {
    return switch (eventType) {
      case "pipeline" -> List.of(FINISHED, CREATED);
      case "deployment" -> List.of("status_changed_at");
      case "build" -> List.of("build_finished_at", "build_started_at", "build_created_at");
      case "release" -> action.equals("create") ? List.of("created_at", "released_at") : List.of();
      default ->
          switch (action) {
            // For these actions, updated_at is the time of the previous change.
            case "approval", "approved", "unapproval", "unapproved" -> List.of(ACTIONED);
            default -> List.of(UPDATED);
          };
    };
  }

  private static Actor actor(Fields fields) {
    String user = fields.number("user.id").isPresent() ? "user." : "user_";
    return account(fields.id(user + "id"), fields.string(user + "username"));
  }

  private static Actor account(String id, String login) {
    return id.isEmpty()
        ? Actor.NONE
        : new Actor(id, login, isBot(login) ? ActorKind.BOT : ActorKind.HUMAN);
  }

  private static String entity(String eventType, Fields fields) {
    return switch (eventType) {
      case "merge_request" -> entity("pull_request:", fields.number(ID), "");
      case "issue", "work_item" -> entity("issue:", fields.number(ID), "");
      case "pipeline" -> entity("workflow_run:", fields.number(ID), "/1");
      case "deployment" -> entity("deployment:", fields.number("deployment_id"), "");
      case "release" -> entity("release:", fields.number("id"), "");
      case "note" ->
          fields.number("issue.id").isPresent()
              ? entity("issue:", fields.number("issue.id"), "")
              : entity("pull_request:", fields.number("merge_request.id"), "");
      default -> "";
    };
  }

  private static String entity(String prefix, OptionalLong id, String suffix) {
    return id.isPresent() ? prefix + id.getAsLong() + suffix : "";
  }
}
