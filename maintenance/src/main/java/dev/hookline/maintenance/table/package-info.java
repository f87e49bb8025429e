/** The table metadata and the staging tables that backup, rebuild and erasure share. */
@NullMarked
package dev.hookline.maintenance.table;

import org.jspecify.annotations.NullMarked;
