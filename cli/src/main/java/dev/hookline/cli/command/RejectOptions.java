package dev.hookline.cli.command;

import dev.hookline.clients.HooklineException;
import dev.hookline.maintenance.rejects.RejectFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options with which {@code hookline rejects} selects rejected events. */
final class RejectOptions {

  @Parameters(
      paramLabel = "ID",
      arity = "0..*",
      description = "The id of a reject as 'rejects list' prints it, such as 3/17.")
  private List<String> ids = new ArrayList<>();

  @Option(names = "--all", description = "Select all open rejects.")
  private boolean all;

  @Option(
      names = "--reason",
      description = "Only rejects with this reason, such as unreadable_payload.")
  private @Nullable String reason;

  @Option(names = "--org", description = "Only rejects of this organisation.")
  private @Nullable String org;

  @Option(
      names = "--limit",
      defaultValue = "1000",
      description =
          "The maximum number of rejects. Default: ${DEFAULT-VALUE}, up to "
              + RejectFilter.MAX_LIMIT
              + ".")
  private int limit;

  RejectFilter filter() {
    return new RejectFilter(ids, Optional.ofNullable(reason), Optional.ofNullable(org), limit);
  }

  /**
   * Returns the filter for a subcommand that changes rejected events. Fails if the user gave no
   * selection, so that changing all of them takes an explicit {@code --all}.
   */
  RejectFilter explicitFilter() {
    if (ids.isEmpty() && !all && reason == null && org == null) {
      throw HooklineException.error("select the rejects: give IDs, --reason, --org or --all");
    }
    return filter();
  }
}
