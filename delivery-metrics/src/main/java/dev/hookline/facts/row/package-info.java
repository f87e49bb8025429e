/** The rows that the delivery rules produce, with one record type for each fact table. */
@NullMarked
package dev.hookline.facts.row;

import org.jspecify.annotations.NullMarked;
