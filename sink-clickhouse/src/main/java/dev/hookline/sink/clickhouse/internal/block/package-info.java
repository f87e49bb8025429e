/** Sealed blocks: rows of one partition, compressed once, with a deduplication token. */
@NullMarked
package dev.hookline.sink.clickhouse.internal.block;

import org.jspecify.annotations.NullMarked;
