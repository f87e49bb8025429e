/**
 * Compares GitHub's lists of deliveries with the stored events, and requests redelivery of the
 * missing ones.
 */
@NullMarked
package dev.hookline.importer.reconcile;

import org.jspecify.annotations.NullMarked;
