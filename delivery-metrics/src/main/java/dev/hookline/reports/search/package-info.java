/**
 * Finds issues, changes, deployments and incidents, for the web page's search and for {@code
 * hookline where}.
 */
@NullMarked
package dev.hookline.reports.search;

import org.jspecify.annotations.NullMarked;
