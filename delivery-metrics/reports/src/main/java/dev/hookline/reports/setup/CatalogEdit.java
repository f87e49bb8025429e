package dev.hookline.reports.setup;

/**
 * Lines that change the meaning of a name when a user merges them into the applied catalog.
 *
 * @param effect such as {@code Count it as production}
 * @param instruction where the lines go
 * @param yaml the lines, indented as {@code hookline catalog show} prints them
 */
public record CatalogEdit(String effect, String instruction, String yaml) {}
