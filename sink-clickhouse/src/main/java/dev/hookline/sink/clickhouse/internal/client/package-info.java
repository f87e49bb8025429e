/** Inserts sealed blocks: one attempt, the classification of its failure, and retries. */
@NullMarked
package dev.hookline.sink.clickhouse.internal.client;

import org.jspecify.annotations.NullMarked;
