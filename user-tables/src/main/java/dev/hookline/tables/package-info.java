/**
 * The tables that users define in files. This package is what other modules use, and each kind of
 * table has a subpackage.
 */
@NullMarked
package dev.hookline.tables;

import org.jspecify.annotations.NullMarked;
