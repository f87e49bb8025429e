/** A Redis server as a process. */
@NullMarked
package dev.hookline.standalone.servers.redis;

import org.jspecify.annotations.NullMarked;
