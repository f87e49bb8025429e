/** Keeps uncommitted blocks in files if they exceed the memory budget, and deletes those files. */
@NullMarked
package dev.hookline.sink.clickhouse.internal.files;

import org.jspecify.annotations.NullMarked;
