/** Splits an organisation into delivery scopes, and finds the scopes that a change affects. */
@NullMarked
package dev.hookline.facts.scope;

import org.jspecify.annotations.NullMarked;
