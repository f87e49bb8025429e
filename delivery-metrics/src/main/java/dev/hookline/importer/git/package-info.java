/** Reads commits and tags from a local clone, with JGit. */
@NullMarked
package dev.hookline.importer.git;

import org.jspecify.annotations.NullMarked;
