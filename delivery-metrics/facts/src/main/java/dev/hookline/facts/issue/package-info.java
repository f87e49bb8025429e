/** Issues and their transitions. */
@NullMarked
package dev.hookline.facts.issue;

import org.jspecify.annotations.NullMarked;
