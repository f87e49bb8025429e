package dev.hookline.facts.row;

/**
 * A service with its repository, or with its Jira project: a row of {@code fact_services}.
 *
 * @param team team that owns it; empty if the catalog names none
 * @param source provider, such as github or jira; empty if the repository is unknown
 * @param repoId its repository or Jira project
 * @param repoName newest name of that repository or project
 */
public record ServiceFact(
    String org, String service, String team, String source, long repoId, String repoName)
    implements Fact {}
