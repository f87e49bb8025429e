/** Computes the shard of a row as a Distributed table does. */
@NullMarked
package dev.hookline.sink.clickhouse.internal.shard;

import org.jspecify.annotations.NullMarked;
