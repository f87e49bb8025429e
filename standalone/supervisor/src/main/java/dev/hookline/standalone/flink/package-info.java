/** A Flink cluster in application mode, as processes. */
@NullMarked
package dev.hookline.standalone.flink;

import org.jspecify.annotations.NullMarked;
