/**
 * The table in PostgreSQL, defined in {@code outbox/V*.sql}. The gateway uses only this package.
 */
@NullMarked
package dev.hookline.outbox;

import org.jspecify.annotations.NullMarked;
