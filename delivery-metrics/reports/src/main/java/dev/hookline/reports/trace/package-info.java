/** The pages of one change, one deployment and one incident. */
@NullMarked
package dev.hookline.reports.trace;

import org.jspecify.annotations.NullMarked;
