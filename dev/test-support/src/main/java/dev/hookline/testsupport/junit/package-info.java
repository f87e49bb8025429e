/** Real and stubbed servers for JUnit tests. */
@NullMarked
package dev.hookline.testsupport.junit;

import org.jspecify.annotations.NullMarked;
