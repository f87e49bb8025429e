/** A headless browser for the tests of the web page. */
@NullMarked
package dev.hookline.testsupport.browser;

import org.jspecify.annotations.NullMarked;
