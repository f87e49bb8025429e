/** Reads the topic from its first record. Fails the job on a gap or a recreated topic. */
@NullMarked
package dev.hookline.jobs.source;

import org.jspecify.annotations.NullMarked;
