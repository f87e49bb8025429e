/** Makes objects from the stored payloads, and describes their tables. */
@NullMarked
package dev.hookline.schema.objects;

import org.jspecify.annotations.NullMarked;
