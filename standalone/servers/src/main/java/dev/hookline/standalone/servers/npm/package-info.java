/** npm packages in the cache folder. */
@NullMarked
package dev.hookline.standalone.servers.npm;

import org.jspecify.annotations.NullMarked;
