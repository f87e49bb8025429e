package dev.hookline.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.CliContext;
import dev.hookline.cli.CliFailure;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.deployment.Target;
import dev.hookline.cli.rejects.RejectFilter;
import dev.hookline.cli.rejects.RejectRow;
import dev.hookline.cli.rejects.RejectTable;
import dev.hookline.cli.rejects.RejectedRecords;
import dev.hookline.contract.WireRecord;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hookline rejects show}. */
@Command(
    name = "show",
    description = "Show one reject with its body.",
    mixinStandardHelpOptions = true)
public final class RejectsShowCommand implements Callable<Integer> {

  private static final int MAX_SHOWN = 4_000;

  private final CliContext context;

  @Mixin private TargetOption target;

  @Parameters(paramLabel = "ID", description = "Such as 3/17, from 'rejects list'.")
  private String id;

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean json;

  RejectsShowCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    Terminal terminal = context.terminal(json);
    RejectFilter filter = RejectFilter.of(id);
    Target deployment = target.load(context);
    RejectTable table = RejectTable.forReading(deployment);
    RejectRow reject = table.find(filter).get(0);
    ObjectNode result = reject.toJson();
    for (var field : result.properties()) {
      terminal.say(
          "%-13s %s"
              .formatted(field.getKey(), RejectsCommand.printable(field.getValue().asText())));
    }
    Optional<String> body = table.payload(reject).or(() -> fromKafka(deployment, reject));
    String text = body.orElse("no body: the table keeps up to 1 MiB, and Kafka does not have it");
    if (!json) {
      terminal.say("");
      text.substring(0, Math.min(text.length(), MAX_SHOWN))
          .lines()
          .map(RejectsCommand::printable)
          .forEach(terminal::say);
      if (text.length() > MAX_SHOWN) {
        terminal.note("the body is cut after " + MAX_SHOWN + " characters: --json prints all");
      }
    }
    terminal.result(result.put("payload", body.orElse(null)));
    return CliFailure.GOOD;
  }

  private static Optional<String> fromKafka(Target deployment, RejectRow reject) {
    try (RejectedRecords records = new RejectedRecords(deployment.kafka())) {
      return records.find(reject).map(WireRecord::value).map(body -> new String(body, UTF_8));
    }
  }
}
