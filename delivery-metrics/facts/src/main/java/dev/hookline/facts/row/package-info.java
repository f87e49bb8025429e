/** The facts: one record for each table. */
@NullMarked
package dev.hookline.facts.row;

import org.jspecify.annotations.NullMarked;
