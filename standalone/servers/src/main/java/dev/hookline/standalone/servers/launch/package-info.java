/** Shared code of this module. */
@NullMarked
package dev.hookline.standalone.servers.launch;

import org.jspecify.annotations.NullMarked;
