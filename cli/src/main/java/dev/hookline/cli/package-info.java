/** The {@code hookline} command: its main class, and what every sub-command uses. */
@NullMarked
package dev.hookline.cli;

import org.jspecify.annotations.NullMarked;
