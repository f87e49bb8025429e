package dev.hookline.facts.row;

import dev.hookline.facts.review.LeadTime;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change as one of its further services sees it: a row of {@code fact_shared_changes}. The {@link
 * ChangeFact} stands for the organisation, and for the service that deployed the change first.
 *
 * @param teams the one team that the change counts for, or none
 * @param deployment the first deployment of the further service; it always names that service
 * @param leadTime up to that deployment
 * @param counted whether the lead time of that service counts the change
 * @param whyNot the reason if it does not
 */
public record SharedChangeFact(
    String org,
    RepositoryRef repository,
    ChangeFact.Ids ids,
    @Nullable Long number,
    String title,
    List<String> teams,
    List<String> issueKeys,
    Instant mergedAt,
    FirstDeployment deployment,
    LeadTime leadTime,
    boolean counted,
    @Nullable String whyNot)
    implements Fact {}
