/** The output of {@code ./hookline test}. The script dev/run-tests starts JUnit's launcher. */
@NullMarked
package dev.hookline.testsupport.report;

import org.jspecify.annotations.NullMarked;
