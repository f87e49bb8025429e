/** The parts of an import that the git hosts have in common. */
@NullMarked
package dev.hookline.importer.host;

import org.jspecify.annotations.NullMarked;
