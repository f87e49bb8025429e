/** The process that runs the background tasks. {@link dev.hookline.worker.Worker} lists them. */
@NullMarked
package dev.hookline.worker;

import org.jspecify.annotations.NullMarked;
