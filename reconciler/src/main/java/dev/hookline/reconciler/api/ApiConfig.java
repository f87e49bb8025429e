package dev.hookline.reconciler.api;

import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import java.net.URI;
import java.util.Optional;

/**
 * Addresses and credentials of the providers' APIs, described in
 * docs/reference/configuration.md#senders-apis.
 *
 * @param org the Hookline organisation to use if a command names none
 */
public record ApiConfig(Optional<String> org, GitHub github, GitLab gitlab, Jira jira) {

  /**
   * The settings for GitHub's API, which is accessed with a token or as an App.
   *
   * @param url the URL of the REST API; for an Enterprise Server {@code https://HOST/api/v3}
   * @param owner the organisation at GitHub; if empty, the organisation's name in Hookline
   * @param token a personal access token
   * @param appId the App's id or client id
   * @param appKey the App's private key as PEM
   */
  public record GitHub(
      @Setting("https://api.github.com") URI url,
      Optional<String> owner,
      Optional<Secret> token,
      Optional<String> appId,
      Optional<Secret> appKey) {
    public GitHub {
      if (appId.isPresent() != appKey.isPresent()) {
        throw new SettingException(
            appId.isEmpty() ? "appId" : "appKey", "is missing; an App needs appId and appKey");
      }
      validateToken(token);
    }
  }

  /**
   * The settings for the API of GitLab.com or a self-managed GitLab.
   *
   * @param url the server's address, without {@code /api/v4}
   * @param group the group's full path, such as {@code acme/platform}; if empty, the organisation's
   *     name in Hookline
   * @param token a personal or group access token with the scope {@code read_api}
   */
  public record GitLab(
      @Setting("https://gitlab.com") URI url, Optional<String> group, Optional<Secret> token) {
    public GitLab {
      if (url.toString().contains("/api/v4")) {
        throw new SettingException("url", "must be the server's address; leave out /api/v4");
      }
      validateToken(token);
    }
  }

  /**
   * The settings for the API of Jira Cloud or Data Center.
   *
   * @param url such as {@code https://acme.atlassian.net}
   * @param user for Cloud, the email address of the token's owner; empty for Data Center
   * @param token an API token or a personal access token
   */
  public record Jira(Optional<URI> url, Optional<String> user, Optional<Secret> token) {
    public Jira {
      validateToken(token);
    }
  }

  /**
   * The settings for the API of Gitea or Forgejo, as {@code hookline connect gitea} stores them.
   *
   * @param url the server, such as {@code https://git.example.com}
   * @param token an access token with the scope {@code read:repository}
   */
  public record Gitea(URI url, Secret token) {
    public Gitea {
      validateToken(Optional.of(token));
    }
  }

  /** Rejects a token that cannot be the value of an HTTP header. */
  private static void validateToken(Optional<Secret> token) {
    if (token.isPresent() && !token.get().reveal().matches("[!-~]+")) {
      throw new SettingException("token", "must be one word of ASCII characters; copy it again");
    }
  }
}
