/**
 * Compares the providers' lists of deliveries with the stored events, and recovers the missing
 * ones.
 */
@NullMarked
package dev.hookline.reconciler;

import org.jspecify.annotations.NullMarked;
