/** Builds the detail pages of changes, issues, deployments and incidents, with their timelines. */
@NullMarked
package dev.hookline.reports.trace;

import org.jspecify.annotations.NullMarked;
