/** Child processes that end with this JVM. */
@NullMarked
package dev.hookline.standalone.servers.process;

import org.jspecify.annotations.NullMarked;
