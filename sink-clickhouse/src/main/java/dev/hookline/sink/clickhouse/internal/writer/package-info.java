/** The sink's writers: one that inserts blocks, and one that seals them for the committer. */
@NullMarked
package dev.hookline.sink.clickhouse.internal.writer;

import org.jspecify.annotations.NullMarked;
