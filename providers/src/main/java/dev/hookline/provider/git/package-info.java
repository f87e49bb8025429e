/** The commits and tags that {@code hookline import git} reads from a clone. */
@NullMarked
package dev.hookline.provider.git;

import org.jspecify.annotations.NullMarked;
