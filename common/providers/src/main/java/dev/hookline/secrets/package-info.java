/** The secrets that sign webhooks. The gateway verifies with them, and the commands sign. */
@NullMarked
package dev.hookline.secrets;

import org.jspecify.annotations.NullMarked;
