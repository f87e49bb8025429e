package dev.hookline.simulator.organisation;

/** A simulated person or bot, with accounts at both GitHub and Jira. */
public final class User {

  private final long id;
  private final boolean bot;
  private String login;
  private Json json;
  private Json jiraJson;

  User(long id, String login, boolean bot) {
    this.id = id;
    this.bot = bot;
    rename(login);
  }

  public long id() {
    return id;
  }

  /** Returns GitHub's login, which may change. */
  public String login() {
    return login;
  }

  public String accountId() {
    return "712020:" + id;
  }

  public boolean isBot() {
    return bot;
  }

  /** Changes the login. GitHub sends no webhook about it. */
  public void rename(String newLogin) {
    login = newLogin;
    json =
        Json.of("login", login, "id", id, "html_url", "https://github.com/" + login)
            .put("type", bot ? "Bot" : "User", "site_admin", false);
    jiraJson =
        Json.of("accountId", accountId(), "accountType", bot ? "app" : "atlassian")
            .put("displayName", login, "active", true, "timeZone", "Etc/UTC");
  }

  Json json() {
    return json;
  }

  Json jiraJson() {
    return jiraJson;
  }

  /** Returns the JSON that identifies this user as the author or committer of a commit. */
  Json signature() {
    String email = id + "+" + login + "@users.noreply.github.com";
    return Json.of("name", login, "email", email, "username", login);
  }
}
