/**
 * Finds shifts, stalls, and flaky or starved jobs in the facts, and stores them for {@code
 * v_findings}. docs/read/findings.md describes them for users.
 */
package dev.hookline.findings;
