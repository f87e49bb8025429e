package dev.hookline.metrics.cli;

import dev.hookline.cli.Terminal;
import dev.hookline.importer.git.GitClone;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/** The options of the commands that read a local git clone. */
public final class CloneOptions {

  @Option(
      names = "--branch",
      paramLabel = "NAME",
      description =
          "The clone's default branch. Default: the remote's default branch, otherwise"
              + " main or master.")
  private String branch = "";

  @Option(
      names = "--url",
      paramLabel = "URL",
      description =
          "The URL that identifies the clone's repository. Default: the URL of the"
              + " 'origin' remote.")
  private String url = "";

  /** Opens a clone and prints any warnings about it. The caller must close the clone. */
  public GitClone open(Path directory, Terminal terminal) throws IOException {
    return GitClone.open(directory, url, branch, warning -> terminal.log("warning: " + warning));
  }
}
