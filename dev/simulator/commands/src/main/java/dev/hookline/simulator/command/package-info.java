/** The {@code demo} command, and the plugin that adds it to {@code hookline}. */
@NullMarked
package dev.hookline.simulator.command;

import org.jspecify.annotations.NullMarked;
