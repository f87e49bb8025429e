/** A headless browser for the tests of the web page. */
package dev.hookline.testsupport.browser;
