/**
 * Deletes events for good. A deletion is recorded first, beside the erasures, and each of their
 * sweeps removes the rows that it covers. Start at {@link
 * dev.hookline.maintenance.deletion.DeletionService}.
 */
@NullMarked
package dev.hookline.maintenance.deletion;

import org.jspecify.annotations.NullMarked;
