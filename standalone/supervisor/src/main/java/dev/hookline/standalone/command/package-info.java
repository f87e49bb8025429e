/**
 * The commands that manage the local stack: {@code up}, {@code down}, {@code logs} and {@code
 * service}.
 */
@NullMarked
package dev.hookline.standalone.command;

import org.jspecify.annotations.NullMarked;
