package dev.hookline.model;

/**
 * A user or bot account that caused an event, or to which an event is attributed. A renamed account
 * has one object for each login.
 *
 * @param accountId the provider's id of the account
 * @param login a current or former login or name; the current one has the highest version
 * @param kind human, bot or ghost (deleted)
 * @param keyLogin the login again, for the table's sorting key; empty in rows of 0.4.0 and earlier
 */
public record Account(Origin origin, String accountId, String login, String kind, String keyLogin)
    implements ModelObject {

  public Account {
    accountId = Limits.id(accountId);
    login = Limits.text(login);
    kind = Limits.text(kind);
    keyLogin = Limits.text(keyLogin);
  }

  /** Creates an account with the login that an event names. */
  public Account(Origin origin, String accountId, String login, String kind) {
    this(origin, accountId, login, kind, /* keyLogin= */ login);
  }
}
