/** Checks of the documentation against the code. */
package dev.hookline.testsupport.docs;
