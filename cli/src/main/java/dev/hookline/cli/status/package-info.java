/** Prints the status. */
@NullMarked
package dev.hookline.cli.status;

import org.jspecify.annotations.NullMarked;
