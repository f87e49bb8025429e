/**
 * The local stack: its life under one supervisor, its state file, and what can be asked of its
 * running parts.
 */
@NullMarked
package dev.hookline.standalone.supervisor;

import org.jspecify.annotations.NullMarked;
