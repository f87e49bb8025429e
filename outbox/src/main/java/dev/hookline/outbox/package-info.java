/** The outbox: a PostgreSQL table of messages to send, defined in {@code outbox/V*.sql}. */
@NullMarked
package dev.hookline.outbox;

import org.jspecify.annotations.NullMarked;
