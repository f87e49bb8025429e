package dev.hookline.provider.github;

import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.json.Fields;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Reads GitHub's account objects: id, login and type. */
final class GitHubAccounts {

  static final String BOT_SUFFIX = "[bot]";

  /** The reserved login that GitHub shows in place of a deleted user. */
  private static final String GHOST_LOGIN = "ghost";

  private GitHubAccounts() {}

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
      case OBJECT -> ofObject(fields, account);
      default -> Actor.NONE;
    };
  }

  private static Actor ofObject(Fields fields, String account) {
    String login = fields.string(account + ".login");
    String id = Objects.toString(fields.numberOrNull(account + ".id"), "");
    if (login.toLowerCase(Locale.ROOT).equals(GHOST_LOGIN) || (id.isEmpty() && login.isEmpty())) {
      return new Actor(id, login, ActorKind.GHOST);
    }
    boolean bot = fields.string(account + ".type").equals("Bot") || login.endsWith(BOT_SUFFIX);
    return new Actor(id, login, bot ? ActorKind.BOT : ActorKind.HUMAN);
  }
}
