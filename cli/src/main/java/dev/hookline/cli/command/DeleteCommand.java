package dev.hookline.cli.command;

import static dev.hookline.cli.command.CutOffList.day;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.CliPlugin;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.maintenance.Sweeper;
import dev.hookline.maintenance.deletion.DeletionPreview;
import dev.hookline.maintenance.deletion.DeletionService;
import dev.hookline.maintenance.deletion.EventRetention;
import dev.hookline.maintenance.deletion.Selection;
import dev.hookline.schema.Deletion;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hookline delete}: irreversibly deletes events, after showing a preview. */
@Command(
    name = "delete",
    description = "Delete events, or all data of an organisation, for good.",
    footer = {
      "",
      "An event is deleted if it matches all given options. The command first shows what goes and"
          + " what stays, because a deletion cannot be undone, not even with a backup. See"
          + " docs/operate/delete-events.md.",
      "The fields of --json: events, types[], rejects, tables[], computed_tables[], copies[], remaining,"
          + " unknown_ids[], deleted. With --list: cut_offs[], retention[]. With --lift: lifted.",
      "Exit code 0: deleted, or nothing matches; 1: you did not confirm, so nothing was changed; 2:"
          + " an error. If the deletion is incomplete, run the command again."
    })
public final class DeleteCommand extends JsonCommand {
  private static final int MAX_LISTED_TYPES = 20;

  @Option(
      names = "--org",
      paramLabel = "ORG",
      description = "The organisation; required for a deletion.")
  private String org = "";

  @Option(names = "--source", paramLabel = "SOURCE", description = "Only this source.")
  private @Nullable String source;

  @Option(names = "--type", paramLabel = "TYPE", description = "Only this event type.")
  private @Nullable String type;

  @Option(names = "--id", paramLabel = "ID", description = "Only this event id; repeatable.")
  private List<String> ids = new ArrayList<>();

  @Option(
      names = "--before",
      paramLabel = "DAY",
      description = "Only events whose own time is before this day in UTC, such as 2026-01-31.")
  private @Nullable LocalDate before;

  @Option(
      names = "--where",
      paramLabel = "SQL",
      description = "Only events that match this condition, which can read the payload.")
  private @Nullable String where;

  @Option(
      names = "--duplicates",
      description =
          "Only the later rows of the events that the audit reports as counted twice. The first row of each stays.")
  private boolean duplicates;

  @Option(
      names = "--list",
      description = "Delete nothing, and show the standing cut-offs and the retention.")
  private boolean list;

  @Option(
      names = "--lift",
      paramLabel = "ID",
      description = "End a cut-off from --list, so that old events are kept when they arrive.")
  private @Nullable String lift;

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Override
  public Integer call() {
    boolean choosesEvents = type != null || !ids.isEmpty() || before != null || where != null;
    boolean selects = choosesEvents || source != null || duplicates;
    if (duplicates && choosesEvents) {
      throw HooklineException.error(
          "--duplicates goes with no other selection than --org and --source");
    }
    if (!list && lift == null) {
      if (org.isEmpty()) {
        throw HooklineException.error(
            "--org is missing: name the organisation whose events you want to delete");
      }
      return delete(terminal(), loadInstallation());
    } else if (selects || (list && lift != null)) {
      throw HooklineException.error(
          "--list and --lift delete nothing, and go with no option but --org");
    }
    return listOrLift(terminal(), loadInstallation());
  }

  private int listOrLift(Terminal terminal, Installation installation) {
    try (Sweeper sweeper = installation.sweeper()) {
      CutOffList standing =
          new CutOffList(
              sweeper.deletions().standingCutOffs().stream()
                  .filter(cutOff -> org.isEmpty() || cutOff.org().equals(org))
                  .toList(),
              EventRetention.read(installation.requireWriter()).orElse(EventRetention.NONE));
      if (lift == null) {
        standing.print(terminal);
        return ExitCode.OK;
      }
      Deletion cutOff = standing.find(lift);
      sweeper.directory().require();
      sweeper.deletions().lift(cutOff);
      terminal.print(
          "This cut-off no longer deletes the events of %s from before %s when they arrive. What it has deleted does not come back."
              .formatted(
                  cutOff.source().isEmpty()
                      ? cutOff.org()
                      : cutOff.source() + " in " + cutOff.org(),
                  day(cutOff.until())));
      sweep(terminal, sweeper); // or the status would wait for the worker's next sweep
      terminal.result(JsonNodeFactory.instance.objectNode().put("lifted", cutOff.id().toString()));
      return ExitCode.OK;
    }
  }

  private static void sweep(Terminal terminal, Sweeper sweeper) {
    try (Progress progress = terminal.progress("delete")) {
      sweeper.directory().sweepAsCommand(() -> sweeper.sweepNew(progress));
    } finally {
      sweeper.warnings().forEach(terminal::log);
    }
  }

  private int delete(Terminal terminal, Installation installation) {
    Selection selection =
        new Selection(
            org,
            Optional.ofNullable(source),
            Optional.ofNullable(type),
            ids,
            Optional.ofNullable(before),
            Optional.ofNullable(where),
            duplicates);
    try (Sweeper sweeper = installation.sweeper()) {
      Path directory = sweeper.directory().require();
      DeletionService deletions = sweeper.deletions();
      DeletionPreview preview;
      try (Progress progress = terminal.progress("search")) {
        preview =
            deletions.preview(
                selection,
                () -> {
                  installation.awaitStoredEvents(terminal, "nothing was deleted");
                  progress.accept("the matching events");
                });
      }
      print(terminal, preview);
      if (!preview.isEmpty()) {
        if (!yes && !terminal.confirmIrreversible("delete", "deleted")) {
          deletions.discard(preview);
          terminal.result(toJson(preview).put("deleted", false));
          return ExitCode.CHECK_FAILED;
        }
        deletions.delete(preview);
      }
      // Also without a match, because an earlier run may have died after the events had gone.
      sweep(terminal, sweeper);
      if (!preview.isEmpty()) {
        terminal.print(
            "deleted "
                + Numbers.count(preview.total(), "event")
                + (preview.rejects() == 0
                    ? ""
                    : " and " + Numbers.count(preview.rejects(), "rejected event")));
        if (installation.backup().to().isEmpty()) {
          terminal.print(
              "Back up %s apart from ClickHouse, so that a restore cannot undo this."
                  .formatted(directory));
        }
        installation.wakeWorker();
        if (preview.draft().kind() == Deletion.Kind.ALL) {
          CliPlugin.all().forEach(plugin -> plugin.afterObjectsChanged(installation, terminal));
          sweeper.sweepNew(step -> {}); // of the metrics that the worker has written meanwhile
        }
      }
      terminal.result(toJson(preview).put("deleted", !preview.isEmpty()));
      return ExitCode.OK;
    }
  }

  private void print(Terminal terminal, DeletionPreview preview) {
    if (!preview.unknownIds().isEmpty()) {
      terminal.print(
          "No such event has these ids: %s. An id with spaces or other than ASCII characters is not stored, so select it with --where."
              .formatted(String.join(", ", preview.unknownIds())));
    }
    if (preview.withoutPayload() > 0) {
      terminal.print(
          "The condition could not read the payloads of %s, because they were erased, have expired or were never stored."
              .formatted(Numbers.count(preview.withoutPayload(), "event")));
    }
    if (preview.isEmpty()) {
      terminal.print(
          "No event of %s %s, so nothing is deleted."
              .formatted(org, duplicates ? "is stored twice" : "matches"));
      return;
    }
    terminal.print(
        "This deletes %s of %s:".formatted(Numbers.count(preview.total(), "event"), org));
    for (DeletionPreview.Events events :
        preview.events().stream().limit(MAX_LISTED_TYPES).toList()) {
      terminal.print(
          "  %s %s: %s, from %s to %s (UTC)"
              .formatted(
                  events.source(),
                  events.type(),
                  Numbers.count((double) events.events()),
                  day(events.first()),
                  day(events.last())));
    }
    if (preview.events().size() > MAX_LISTED_TYPES) {
      terminal.print("  and %d more types".formatted(preview.events().size() - MAX_LISTED_TYPES));
    }
    if (preview.rejects() > 0) {
      terminal.print("  and " + Numbers.count(preview.rejects(), "rejected event"));
    }
    for (DeletionPreview.TableRows table : preview.tables()) {
      String objects =
          table.objects() == 0
              ? ""
              : ", and its current state %s, even if they still exist at the sender"
                  .formatted(Numbers.count(table.objects(), "object"));
      terminal.print(
          "The table %s loses %s%s."
              .formatted(table.table(), Numbers.count(table.rows(), "row"), objects));
    }
    if (!preview.computedTables().isEmpty()) {
      terminal.print(
          "These tables are computed again without the deleted rows, so their past totals change too: %s."
              .formatted(String.join(", ", preview.computedTables())));
    }
    if (!preview.copies().isEmpty()) {
      terminal.print(
          "These tables may have copies of the rows, which stay until you build them again or drop them: %s."
              .formatted(String.join(", ", preview.copies())));
    }
    if (preview.total() > 0) {
      terminal.print("The hourly views, such as v_events_by_hour, no longer count these events.");
    }
    terminal.print(consequences(preview));
    terminal.print(
        "What stays: %s of %s, the connections, and the alerts that were sent. Kafka keeps its records until they expire, and older backups until you delete them."
            .formatted(Numbers.count(preview.remaining(), "other event"), org));
  }

  private static String consequences(DeletionPreview preview) {
    Deletion deletion = preview.draft();
    return switch (deletion.kind()) {
      case CHOSEN, LIFT ->
          preview.total() == 0
              ? "A stored event with the id of such a rejected one stays."
              : "These events stay deleted if they are sent again. Later events are kept.";
      case DUPLICATES ->
          "These rows repeat events that were stored earlier, and each event keeps its first row.";
      case BEFORE ->
          "Any event from before %s 00:00 UTC that arrives later is deleted too, until you lift the cut-off (see --list). Pull requests, issues, other objects and the delivery metrics stay."
              .formatted(day(deletion.until()));
      case ALL ->
          "Their objects, hourly activity and delivery metrics go too%s. New events are kept, but these stay deleted if they are sent or imported again, so load them under another organisation's name."
              .formatted(deletion.source().isEmpty() ? ", and so does the catalog" : "");
    };
  }

  private static ObjectNode toJson(DeletionPreview preview) {
    ObjectNode result = JsonNodeFactory.instance.objectNode().put("events", preview.total());
    ArrayNode types = result.putArray("types");
    for (DeletionPreview.Events events : preview.events()) {
      types
          .addObject()
          .put("source", events.source())
          .put("type", events.type())
          .put("events", events.events())
          .put("first", events.first().toString())
          .put("last", events.last().toString());
    }
    ArrayNode tables = result.put("rejects", preview.rejects()).putArray("tables");
    for (DeletionPreview.TableRows table : preview.tables()) {
      tables
          .addObject()
          .put("table", table.table())
          .put("rows", table.rows())
          .put("objects", table.objects());
    }
    preview.computedTables().forEach(result.putArray("computed_tables")::add);
    preview.copies().forEach(result.putArray("copies")::add);
    preview.unknownIds().forEach(result.putArray("unknown_ids")::add);
    return result.put("remaining", preview.remaining());
  }
}
