package dev.hookline.bench.analytics;

/**
 * What {@link AnalyticsBench} inserts and reads.
 *
 * @param events about how many
 * @param fullBodies whether GitHub's bodies have their real size; the generator leaves out most of
 *     the fields that Hookline does not read
 * @param blockBytes a block ends at this size before compression, or at 10,000 rows
 * @param refreshRuns how often each view is refreshed
 * @param panelRuns how often each panel is read
 */
public record Workload(
    long events, boolean fullBodies, int blockBytes, int refreshRuns, int panelRuns) {}
