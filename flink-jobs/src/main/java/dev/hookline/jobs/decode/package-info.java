/** Converts records to events or rejects. */
@NullMarked
package dev.hookline.jobs.decode;

import org.jspecify.annotations.NullMarked;
