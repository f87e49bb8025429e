/**
 * The commands that manage the local stack: {@code up}, {@code down}, {@code logs}, {@code service}
 * and {@code demo}.
 */
@NullMarked
package dev.hookline.standalone.command;

import org.jspecify.annotations.NullMarked;
