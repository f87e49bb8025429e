/**
 * Finds what an organisation's metrics assume and which data they lack, for the page Setup and
 * {@code catalog suggest}.
 */
@NullMarked
package dev.hookline.reports.setup;

import org.jspecify.annotations.NullMarked;
