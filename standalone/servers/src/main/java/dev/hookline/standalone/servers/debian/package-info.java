/** Debian packages in the cache folder. */
@NullMarked
package dev.hookline.standalone.servers.debian;

import org.jspecify.annotations.NullMarked;
