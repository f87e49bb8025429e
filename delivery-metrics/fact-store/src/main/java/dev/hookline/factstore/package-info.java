/**
 * Keeps the fact tables equal to what the objects give. See delivery-metrics/docs/fact-store.md.
 */
@NullMarked
package dev.hookline.factstore;

import org.jspecify.annotations.NullMarked;
