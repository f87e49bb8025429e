/** The parts of {@code hookline catalog} that check, store and print an organisation's catalog. */
@NullMarked
package dev.hookline.metrics.cli.catalog;

import org.jspecify.annotations.NullMarked;
