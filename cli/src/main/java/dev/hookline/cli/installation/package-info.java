/** The installation that a command works on: its file, and clients for its servers. */
@NullMarked
package dev.hookline.cli.installation;

import org.jspecify.annotations.NullMarked;
