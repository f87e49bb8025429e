/**
 * Claims are idempotency keys: they record which events are being published and which are stored.
 * They let the gateway respond to a duplicate without publishing it. Exactly-once counting does not
 * depend on them, because the job drops duplicates. The store may therefore fail at any time.
 */
@NullMarked
package dev.hookline.gateway.idempotency;

import org.jspecify.annotations.NullMarked;
