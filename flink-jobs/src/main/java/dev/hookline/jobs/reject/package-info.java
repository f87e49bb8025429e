/** Rejected records and events, and the dead-letter topic. */
package dev.hookline.jobs.reject;
