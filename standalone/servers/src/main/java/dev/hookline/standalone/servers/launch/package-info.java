/** Helpers that download, configure and launch servers. */
@NullMarked
package dev.hookline.standalone.servers.launch;

import org.jspecify.annotations.NullMarked;
