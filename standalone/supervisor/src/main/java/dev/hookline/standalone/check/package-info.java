/** Validates the files of a folder, and runs the users' tests on a scratch database. */
@NullMarked
package dev.hookline.standalone.check;

import org.jspecify.annotations.NullMarked;
