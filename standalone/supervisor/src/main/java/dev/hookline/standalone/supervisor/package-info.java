/** The supervisor of the local stack. {@code LocalStack} lists what {@code hookline up} starts. */
@NullMarked
package dev.hookline.standalone.supervisor;

import org.jspecify.annotations.NullMarked;
