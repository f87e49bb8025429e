/** The {@code hookline bench} commands. Each compares a measurement with a baseline or a goal. */
@NullMarked
package dev.hookline.bench;

import org.jspecify.annotations.NullMarked;
