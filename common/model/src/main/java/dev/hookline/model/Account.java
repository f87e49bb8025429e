package dev.hookline.model;

/**
 * An account that caused an event, or that an event counts for.
 *
 * @param accountId the provider's id of the account
 * @param login login or name in the newest event
 * @param kind human, bot or ghost (deleted)
 */
public record Account(Origin origin, String accountId, String login, String kind)
    implements ModelObject {

  public Account {
    accountId = Limits.id(accountId);
    login = Limits.text(login);
    kind = Limits.text(kind);
  }
}
