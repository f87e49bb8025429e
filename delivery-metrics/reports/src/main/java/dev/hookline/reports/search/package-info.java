/** Finds issues, changes, deployments and incidents, for the page and {@code hookline where}. */
@NullMarked
package dev.hookline.reports.search;

import org.jspecify.annotations.NullMarked;
