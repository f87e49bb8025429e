package dev.hookline.alerts;

import dev.hookline.config.FolderListing;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The files in the folders of the rules.
 *
 * @param off the reason for each file that is not run
 */
public record RuleFiles(FolderListing listing, Map<Path, String> off) {

  /** Returns the files to run, sorted by name. */
  public List<Path> active() {
    return listing.files("sql").stream().filter(file -> !off.containsKey(file)).toList();
  }

  /** Reads a rule like {@link AlertRule#read}, unless another file has the same name. */
  public AlertRule read(Path file) {
    listing.requireUnique(file, "sql");
    return AlertRule.read(file);
  }
}
