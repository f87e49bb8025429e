/** The web page and its read-only API. The scripts that draw panels are in panels-and-alerts/. */
@NullMarked
package dev.hookline.console;

import org.jspecify.annotations.NullMarked;
