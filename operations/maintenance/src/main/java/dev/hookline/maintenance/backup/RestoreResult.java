package dev.hookline.maintenance.backup;

import java.util.List;

/**
 * What a restore did.
 *
 * @param addedRows the rows of all tables that the database lacked
 * @param skippedTables tables that have rows and do not replace duplicates; they were not changed
 */
public record RestoreResult(Backup backup, long addedRows, List<String> skippedTables) {}
