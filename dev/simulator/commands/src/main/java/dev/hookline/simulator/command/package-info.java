/** The commands demo and send, and the freshness benchmark. */
@NullMarked
package dev.hookline.simulator.command;

import org.jspecify.annotations.NullMarked;
