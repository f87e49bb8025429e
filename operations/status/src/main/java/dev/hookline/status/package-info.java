/** The status of an installation, for the command and the web page. */
@NullMarked
package dev.hookline.status;

import org.jspecify.annotations.NullMarked;
