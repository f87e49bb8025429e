package dev.hookline.facts.row;

/**
 * The columns that name the repository of a row.
 *
 * @param source provider, such as github
 * @param repoName newest name of the repository
 */
public record RepositoryRef(String source, long repoId, String repoName) {}
