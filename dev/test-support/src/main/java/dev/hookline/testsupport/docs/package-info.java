/** Checks of the documentation against the code. */
@NullMarked
package dev.hookline.testsupport.docs;

import org.jspecify.annotations.NullMarked;
