/**
 * Finds the assumptions behind an organisation's metrics and the data that they lack, for the Setup
 * page and {@code hookline catalog suggest}.
 */
@NullMarked
package dev.hookline.reports.setup;

import org.jspecify.annotations.NullMarked;
