/** The {@code hookline bench} commands. Each compares a measurement with a baseline or a goal. */
package dev.hookline.bench;
