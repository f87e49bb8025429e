/** The sub-commands of {@code hookline}: one class each, named after the command. */
@NullMarked
package dev.hookline.cli.command;

import org.jspecify.annotations.NullMarked;
