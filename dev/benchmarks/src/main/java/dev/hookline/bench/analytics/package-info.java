/** Facts and panels on the history of a large organisation. */
@NullMarked
package dev.hookline.bench.analytics;

import org.jspecify.annotations.NullMarked;
