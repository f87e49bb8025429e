/** The {@code hookline tail} command. */
@NullMarked
package dev.hookline.cli.tail;

import org.jspecify.annotations.NullMarked;
