/** The commands demo and send. */
@NullMarked
package dev.hookline.simulator.command;

import org.jspecify.annotations.NullMarked;
