/** PostgreSQL as a process. */
@NullMarked
package dev.hookline.standalone.servers.postgres;

import org.jspecify.annotations.NullMarked;
