/** The commands up, down and logs. */
@NullMarked
package dev.hookline.standalone.command;

import org.jspecify.annotations.NullMarked;
