/** Maps accounts to people, and people to teams. */
@NullMarked
package dev.hookline.facts.people;

import org.jspecify.annotations.NullMarked;
