/** Debian packages in the cache directory. */
@NullMarked
package dev.hookline.standalone.servers.debian;

import org.jspecify.annotations.NullMarked;
