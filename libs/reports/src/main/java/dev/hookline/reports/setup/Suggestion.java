package dev.hookline.reports.setup;

import dev.hookline.reports.panel.ResultTable;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An entry for the catalog, with a preview of the metrics that it would give.
 *
 * @param title the evidence, such as {@code Workflow Deploy succeeded 212 times on main}
 * @param about where and when, and what to check first
 * @param repositories the affected repositories; empty for the whole organisation
 * @param numbers the metrics now and with the entry, except metrics that stay zero; null if unknown
 * @param whyUnknown empty if there are numbers
 * @param instruction where the YAML goes
 * @param yaml one key of the catalog, including its applied entries
 */
public record Suggestion(
    String title,
    String about,
    Set<String> repositories,
    @Nullable ResultTable numbers,
    String whyUnknown,
    String instruction,
    String yaml) {}
