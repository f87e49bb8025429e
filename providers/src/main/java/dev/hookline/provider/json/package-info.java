/** Reads selected fields of a JSON body in one pass, with bounded memory. */
@NullMarked
package dev.hookline.provider.json;

import org.jspecify.annotations.NullMarked;
