/** Writes the objects of events. */
@NullMarked
package dev.hookline.jobs.objects;

import org.jspecify.annotations.NullMarked;
