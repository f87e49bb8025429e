package dev.hookline.facts.row;

/**
 * An account that is a coding agent: a row of {@code fact_agents}.
 *
 * @param source provider, such as github
 */
public record AgentFact(String org, String source, String accountId) implements Fact {}
