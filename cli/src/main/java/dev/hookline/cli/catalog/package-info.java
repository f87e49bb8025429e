/**
 * The catalog: the file in which an organisation says what counts, who is who and what is where.
 */
@NullMarked
package dev.hookline.cli.catalog;

import org.jspecify.annotations.NullMarked;
