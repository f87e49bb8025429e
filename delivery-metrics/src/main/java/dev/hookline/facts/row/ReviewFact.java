package dev.hookline.facts.row;

import java.time.Instant;
import java.util.List;

/**
 * A review of a pull request by a human other than its author: a row of {@code fact_reviews}.
 *
 * @param source provider, such as github
 * @param repoId repository
 * @param number number of the pull request
 * @param id the provider's id of the review
 * @param submittedAt when it was submitted
 * @param state {@code approved}, {@code changes_requested}, {@code commented} or {@code dismissed}
 * @param person reviewer, as in {@code v_accounts}
 * @param teams the one team that the review counts for, or none
 * @param services services of the pull request
 */
public record ReviewFact(
    String org,
    String source,
    long repoId,
    long number,
    long id,
    Instant submittedAt,
    String state,
    String person,
    List<String> teams,
    List<String> services)
    implements Fact {}
