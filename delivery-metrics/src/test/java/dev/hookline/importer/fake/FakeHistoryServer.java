package dev.hookline.importer.fake;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.reconciler.fake.FakeApiServer;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Instant;
import java.util.Base64;

/** A fake server whose GitHub and Jira APIs return the objects that the given webhooks describe. */
public final class FakeHistoryServer extends FakeApiServer {
  public final GitHubRest github = new GitHubRest(this);
  public final GitHubGraphQl graphQl = new GitHubGraphQl(this);
  public final JiraRest jira = new JiraRest(this);

  public FakeHistoryServer(Instant now) {
    super(now);
    github.register(this::addRoute);
    graphQl.register(this::addRoute);
    jira.register(this::addRoute);
  }

  @Override
  public synchronized void apply(Webhook webhook) {
    if (webhook.source().equals("jira")) {
      jira.apply(json(webhook.body()));
    } else {
      github.apply(webhook.eventType(), webhook.at(), json(webhook.body()));
    }
  }

  @Override
  protected boolean isAuthorized(String route, String authorization) {
    if (route.contains("/rest/") && jira.cloud) {
      return authorization.equals(
          "Basic " + Base64.getEncoder().encodeToString(("ada:" + TOKEN).getBytes(UTF_8)));
    }
    return super.isAuthorized(route, authorization);
  }
}
