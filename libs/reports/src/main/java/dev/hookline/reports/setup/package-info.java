/**
 * Finds the data that an organisation's metrics lack, for the page Setup and {@code catalog
 * suggest}.
 */
@NullMarked
package dev.hookline.reports.setup;

import org.jspecify.annotations.NullMarked;
