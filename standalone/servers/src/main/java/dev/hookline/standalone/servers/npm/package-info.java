/** Downloads npm packages and keeps them in the cache directory. */
@NullMarked
package dev.hookline.standalone.servers.npm;

import org.jspecify.annotations.NullMarked;
