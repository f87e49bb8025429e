/** The output of {@code hookline status}. */
@NullMarked
package dev.hookline.cli.status;

import org.jspecify.annotations.NullMarked;
