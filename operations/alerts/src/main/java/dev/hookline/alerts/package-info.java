/** Alert rules: SQL files whose results become messages. The worker runs and sends them. */
@NullMarked
package dev.hookline.alerts;

import org.jspecify.annotations.NullMarked;
