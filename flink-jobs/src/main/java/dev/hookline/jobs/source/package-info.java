/** Reads the topic from its first record. Fails the job on a gap or a recreated topic. */
package dev.hookline.jobs.source;
