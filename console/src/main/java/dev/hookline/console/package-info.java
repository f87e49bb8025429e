/** The web page and its read-only API. The scripts that draw panels are in operations/. */
@NullMarked
package dev.hookline.console;

import org.jspecify.annotations.NullMarked;
