/** The parts for JUnit tests. */
package dev.hookline.testsupport.junit;
