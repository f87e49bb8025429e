/** Creates, lists and restores backups with ClickHouse's own BACKUP and RESTORE. */
@NullMarked
package dev.hookline.maintenance.backup;

import org.jspecify.annotations.NullMarked;
