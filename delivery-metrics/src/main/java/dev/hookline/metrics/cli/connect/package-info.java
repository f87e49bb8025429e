/** Extends {@code hookline connect} with the import of history. */
@NullMarked
package dev.hookline.metrics.cli.connect;

import org.jspecify.annotations.NullMarked;
