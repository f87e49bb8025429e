/** The chaos suite's command. */
@NullMarked
package dev.hookline.chaos;

import org.jspecify.annotations.NullMarked;
