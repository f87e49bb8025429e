/** Where messages go, and when they are tried again. */
@NullMarked
package dev.hookline.worker.send;

import org.jspecify.annotations.NullMarked;
