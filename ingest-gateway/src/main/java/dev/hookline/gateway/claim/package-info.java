/**
 * Claims are idempotency keys that record which events are being published and which are already
 * stored. They let the gateway answer a duplicate without publishing it again. This is only an
 * optimisation: the job drops duplicates anyway, so exactly-once still holds if the store fails.
 */
@NullMarked
package dev.hookline.gateway.claim;

import org.jspecify.annotations.NullMarked;
