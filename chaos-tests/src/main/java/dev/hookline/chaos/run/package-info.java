/** Runs schedules and reports their results. */
package dev.hookline.chaos.run;
