/** The sink's committer: inserts the blocks of a completed checkpoint. */
@NullMarked
package dev.hookline.sink.clickhouse.internal.commit;

import org.jspecify.annotations.NullMarked;
