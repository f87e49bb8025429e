/** Rules: SQL files whose results become messages. */
@NullMarked
package dev.hookline.worker.rule;

import org.jspecify.annotations.NullMarked;
