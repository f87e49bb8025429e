package dev.hookline.provider.github;

import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads GitHub's account objects: id, login and type. */
public final class GitHubAccounts {

  static final String BOT_SUFFIX = "[bot]";

  /** The reserved login that GitHub shows in place of a deleted user. */
  private static final String GHOST_LOGIN = "ghost";

  /** The paths at which a payload can name an account other than its sender. */
  private static final List<String> NAMED =
      List.of(
          "pull_request.user",
          "pull_request.merged_by",
          "issue.user",
          "issue.assignee",
          "review.user",
          "comment.user",
          "assignee",
          "requested_reviewer",
          "member",
          "membership.user");

  private static final List<String> NAMED_LISTS =
      List.of("pull_request.assignees", "pull_request.requested_reviewers", "issue.assignees");

  private static final List<String> FIELDS = List.of("id", "login", "type");

  private GitHubAccounts() {}

  /** Returns a tree of the given paths and of those that {@link #named} reads. */
  static PathTree treeWithNamed(List<String> paths) {
    List<String> all = new ArrayList<>(paths);
    NAMED.forEach(account -> all.addAll(paths(account)));
    all.addAll(NAMED_LISTS);
    PathTree tree = PathTree.of(all);
    NAMED_LISTS.forEach(list -> tree.withElements(list, FIELDS, account -> true));
    return tree;
  }

  /** Returns the authors, assignees, reviewers, mergers and members that a payload names. */
  public static List<Actor> named(Fields fields) {
    return Stream.concat(
            NAMED.stream().map(account -> read(fields, account)),
            NAMED_LISTS.stream()
                .flatMap(list -> fields.elements(list).stream())
                .map(GitHubAccounts::ofObject))
        .toList();
  }

  /** Returns the fields to read from an account object. */
  static List<String> paths(String account) {
    return List.of(account, account + ".id", account + ".login", account + ".type");
  }

  /**
   * Reads the account at a path, and classifies it as a human, a bot or a deleted user.
   *
   * @return {@link Actor#NONE} if the body has no account there
   */
  static Actor read(Fields fields, String account) {
    return switch (fields.kind(account)) {
      case NULL -> Actor.GHOST;
      case OBJECT -> ofObject(fields.at(account));
      default -> Actor.NONE;
    };
  }

  private static Actor ofObject(Fields account) {
    String login = account.string("login");
    String id = Objects.toString(account.numberOrNull("id"), "");
    if (login.toLowerCase(Locale.ROOT).equals(GHOST_LOGIN) || (id.isEmpty() && login.isEmpty())) {
      return new Actor(id, login, ActorKind.GHOST);
    }
    boolean bot = account.string("type").equals("Bot") || login.endsWith(BOT_SUFFIX);
    return new Actor(id, login, bot ? ActorKind.BOT : ActorKind.HUMAN);
  }
}
