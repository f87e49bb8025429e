/**
 * Splits an organisation into scopes, whose facts are computed independently, and finds the scopes
 * that changed objects affect.
 */
@NullMarked
package dev.hookline.facts.scope;

import org.jspecify.annotations.NullMarked;
