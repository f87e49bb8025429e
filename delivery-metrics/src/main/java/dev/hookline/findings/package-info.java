/**
 * Finds shifts, stalls, and flaky or starved jobs in the facts, and stores them for {@code
 * v_findings}. delivery-metrics/docs/findings.md describes them for users.
 */
package dev.hookline.findings;
