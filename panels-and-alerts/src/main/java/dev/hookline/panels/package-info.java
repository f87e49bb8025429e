/**
 * Reads ClickHouse for the web page and the command line: panels, the event log, and summaries of
 * the typed and derived tables.
 */
@NullMarked
package dev.hookline.panels;

import org.jspecify.annotations.NullMarked;
