/** Adds the tables and views of the delivery metrics to the pipeline's database. */
@NullMarked
package dev.hookline.metrics.schema;

import org.jspecify.annotations.NullMarked;
