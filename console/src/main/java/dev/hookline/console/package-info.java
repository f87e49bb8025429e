/**
 * The web page and its read-only API. The page itself is in resources/web of
 * delivery-metrics/reports.
 */
@NullMarked
package dev.hookline.console;

import org.jspecify.annotations.NullMarked;
