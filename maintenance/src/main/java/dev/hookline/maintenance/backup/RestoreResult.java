package dev.hookline.maintenance.backup;

import java.util.List;

/**
 * What a restore did.
 *
 * @param addedRows the number of rows that were added, over all tables
 * @param skippedTables the tables that were left unchanged, because they already have rows and
 *     their engine does not remove duplicates
 * @param notes says which objects of the work database were not restored, and why
 */
public record RestoreResult(
    Backup backup, long addedRows, List<String> skippedTables, List<String> notes) {}
