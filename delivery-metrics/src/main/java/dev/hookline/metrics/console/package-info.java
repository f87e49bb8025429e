/** Adds the pages of the delivery metrics and the read API to the console. */
@NullMarked
package dev.hookline.metrics.console;

import org.jspecify.annotations.NullMarked;
