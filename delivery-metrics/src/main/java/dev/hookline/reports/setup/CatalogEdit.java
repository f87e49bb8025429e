package dev.hookline.reports.setup;

/**
 * A suggested change to the catalog: lines of YAML that the user merges in to change how a name is
 * interpreted.
 *
 * @param effect what the edit does, such as {@code Count it as production}
 * @param instruction where in the catalog to put the lines
 * @param yaml the lines, indented as {@code hookline catalog show} prints them
 */
public record CatalogEdit(String effect, String instruction, String yaml) {}
