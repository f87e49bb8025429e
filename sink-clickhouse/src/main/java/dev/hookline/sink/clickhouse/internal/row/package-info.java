/** Encodes values of the stream as rows in RowBinary, and checks them. */
@NullMarked
package dev.hookline.sink.clickhouse.internal.row;

import org.jspecify.annotations.NullMarked;
