package dev.hookline.facts.row;

import dev.hookline.facts.review.LeadTime;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The deployment and lead time of a change for one additional service: a row of {@code
 * fact_shared_changes}. If a change belongs to several services, its {@link ChangeFact} covers the
 * service that deployed it first, and each other service gets one of these rows.
 *
 * @param teams the one team that the change counts for, or none
 * @param deployment the additional service's first deployment of the change; its {@code service} is
 *     set even if the change is not deployed yet
 * @param leadTime up to that deployment
 * @param counted whether the change counts for that service's lead time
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
