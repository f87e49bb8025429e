/** Carries the objects of events through the job, and writes them. */
@NullMarked
package dev.hookline.jobs.objects;

import org.jspecify.annotations.NullMarked;
