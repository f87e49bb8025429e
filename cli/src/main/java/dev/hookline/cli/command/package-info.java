/** The subcommands of {@code hookline}, with their shared options and helpers. */
@NullMarked
package dev.hookline.cli.command;

import org.jspecify.annotations.NullMarked;
