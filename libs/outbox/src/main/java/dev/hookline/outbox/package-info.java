/** The table in PostgreSQL, defined in {@code outbox.sql}. The gateway uses only this package. */
package dev.hookline.outbox;
