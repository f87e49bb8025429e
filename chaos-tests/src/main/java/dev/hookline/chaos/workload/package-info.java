/** Generates seeded deliveries together with their expected results. */
package dev.hookline.chaos.workload;
