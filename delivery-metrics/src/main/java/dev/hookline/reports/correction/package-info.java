/** Writes the catalog's corrections as YAML, and reports those that are not applied. */
@NullMarked
package dev.hookline.reports.correction;

import org.jspecify.annotations.NullMarked;
