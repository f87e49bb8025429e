package dev.hookline.cli.send;

/** One of GitHub's public example payloads, with the value of its {@code X-GitHub-Event} header. */
public record GitHubExample(String eventType, String json) {}
