/**
 * Compares GitHub's lists of deliveries with the stored events, and has the missing ones sent
 * again.
 */
@NullMarked
package dev.hookline.importer.reconcile;

import org.jspecify.annotations.NullMarked;
