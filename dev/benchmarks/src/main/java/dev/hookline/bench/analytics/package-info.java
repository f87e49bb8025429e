/** Inserts, refreshes and panels on the history of a large organisation. */
package dev.hookline.bench.analytics;
