/** Keeps the fact tables up to date as objects change. See delivery-metrics/docs/fact-store.md. */
@NullMarked
package dev.hookline.factstore;

import org.jspecify.annotations.NullMarked;
