package dev.hookline.model;

/**
 * A user or bot account that caused an event, or that an event names. A renamed account has one
 * object for each login.
 *
 * @param accountId the provider's id of the account
 * @param login a current or former login or name; the current one has the highest version
 * @param kind {@code human}, {@code bot} or {@code ghost} (deleted)
 * @param keyLogin a copy of {@code login} for the table's sorting key; empty in rows written by
 *     Hookline 0.4.0 or earlier
 */
public record Account(Origin origin, String accountId, String login, String kind, String keyLogin)
    implements ModelObject {

  public Account {
    accountId = Limits.id(accountId);
    login = Limits.text(login);
    kind = Limits.text(kind);
    keyLogin = Limits.text(keyLogin);
  }

  /** Creates an account whose {@code keyLogin} equals its {@code login}. */
  public Account(Origin origin, String accountId, String login, String kind) {
    this(origin, accountId, login, kind, /* keyLogin= */ login);
  }
}
