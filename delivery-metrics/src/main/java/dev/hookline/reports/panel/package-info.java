/** Loads and runs panels and explanations, for the web page, the report and the commands. */
@NullMarked
package dev.hookline.reports.panel;

import org.jspecify.annotations.NullMarked;
