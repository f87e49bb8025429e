package dev.hookline.provider.flux;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Reconciliations;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the success of a Kustomization or a HelmRelease as a report of a deployment. */
final class FluxDeployments {
  static final PathTree FIELDS =
      PathTree.of(
          List.of(
              "involvedObject.kind",
              "involvedObject.namespace",
              "involvedObject.name",
              "involvedObject.uid",
              "reason",
              "timestamp",
              "metadata"));

  private static final PathTree METADATA =
      PathTree.of(List.of("revision", "originRevision", "commit", "service", "environment", "env"));

  /** Flux's documentation shows keys with their API group. Its controller removes the group. */
  private static final Pattern API_GROUP = Pattern.compile("\"[a-z]+\\.toolkit\\.fluxcd\\.io/");

  /** Matches the end of {@code main@sha1:HASH}, of the older {@code main/HASH}, or a bare hash. */
  private static final Pattern HASH = Pattern.compile("(?:^|[:/])([0-9a-f]{7,64})$");

  private FluxDeployments() {}

  /** Returns why an event cannot be read; empty if it can. */
  static Optional<String> validate(String reason, Fields fields) {
    for (String path : List.of("involvedObject.kind", "involvedObject.name")) {
      if (fields.string(path).isEmpty()) {
        return Optional.of("'" + path + "' must be a string that is not empty");
      }
    }
    if (fields.time("timestamp").isEmpty()) {
      return Optional.of("'timestamp' must be a time such as 2026-11-02T10:00:00Z");
    }
    return isSuccess(reason, fields) && metadata(fields).isEmpty()
        ? Optional.of("'metadata.revision' of " + reason + " must name what was deployed")
        : Optional.empty();
  }

  static List<ModelObject> read(ParsedEvent event) {
    return isSuccess(event.type(), event.fields())
        ? metadata(event.fields()).map(metadata -> report(event, metadata)).stream().toList()
        : List.of();
  }

  /** Helm's RollbackSucceeded is left out: it usually undoes an upgrade that never succeeded. */
  private static boolean isSuccess(String reason, Fields fields) {
    return switch (fields.string("involvedObject.kind")) {
      case "Kustomization" -> reason.equals("ReconciliationSucceeded");
      case "HelmRelease" -> reason.equals("InstallSucceeded") || reason.equals("UpgradeSucceeded");
      default -> false;
    };
  }

  private static ModelObject report(ParsedEvent event, Fields metadata) {
    Instant at = event.time().payloadTime();
    String service = metadata.string("service");
    String environment = metadata.firstText("environment", "env");
    return new DeploymentReport(
        event.latest(at, 0),
        Reconciliations.id(targetHash(event.fields(), service, environment), at),
        service.isEmpty() ? event.fields().string("involvedObject.name") : service,
        "",
        commit(metadata),
        environment.isEmpty() ? "production" : environment,
        "success",
        at,
        metadata.text("revision"),
        "");
  }

  /**
   * The uid tells clusters apart. A Helm upgrade with new values keeps the chart's revision, and a
   * reinstall repeats the numbers of the releases. So each upgrade is a target of its own.
   */
  private static String targetHash(Fields fields, String service, String environment) {
    Fields object = fields.at("involvedObject");
    String release = object.string("kind").equals("HelmRelease") ? fields.text("timestamp") : "";
    String name = object.string("namespace") + "/" + object.string("name");
    String target = String.join("\n", object.string("uid"), name, release, service, environment);
    return ContentHash.of(target.getBytes(UTF_8));
  }

  /** Without an origin, an artifact's digest stands for the commit, so a rollback is still seen. */
  private static String commit(Fields metadata) {
    return Stream.of("commit", "originRevision", "revision")
        .flatMap(key -> HASH.matcher(metadata.text(key)).results())
        .map(hash -> hash.group(1))
        .findFirst()
        .orElse("");
  }

  /** Returns empty unless the metadata is an object with a revision. */
  private static Optional<Fields> metadata(Fields fields) {
    String json = API_GROUP.matcher(fields.textOrJson("metadata")).replaceAll("\"");
    try {
      return Optional.of(FieldReader.read(ContentType.JSON, json.getBytes(UTF_8), METADATA))
          .filter(metadata -> !metadata.text("revision").isEmpty());
    } catch (MalformedBodyException e) {
      return Optional.empty();
    }
  }
}
