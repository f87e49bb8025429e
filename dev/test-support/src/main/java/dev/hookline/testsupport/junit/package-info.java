/** The parts for JUnit tests. */
@NullMarked
package dev.hookline.testsupport.junit;

import org.jspecify.annotations.NullMarked;
