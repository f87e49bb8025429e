/**
 * The change feed of Hookline's database. It tells a reader which rows are new since an earlier
 * position, and when it must read a table again because rows were changed or lost.
 */
@NullMarked
package dev.hookline.clients.changes;

import org.jspecify.annotations.NullMarked;
