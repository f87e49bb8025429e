package dev.hookline.maintenance.recovery;

import dev.hookline.audit.AuditReport;
import dev.hookline.maintenance.rebuild.RebuildResult;
import java.util.Optional;

/**
 * What a recovery did.
 *
 * @param removedDuplicates stored rows beyond the first of each event
 * @param missing the span in which accepted events may be missing; empty if there is none
 * @param audit the full audit at the end
 */
public record RecoveryResult(
    long removedDuplicates,
    Optional<MissingSpan> missing,
    RebuildResult rebuild,
    AuditReport audit) {}
