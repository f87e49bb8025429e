/** Recomputes the objects from the stored payloads, while the job runs. */
@NullMarked
package dev.hookline.maintenance.rebuild;

import org.jspecify.annotations.NullMarked;
