package dev.hookline.provider.flux;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.FluxReportIds;
import dev.hookline.model.ModelObject;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.FieldReader;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts a Flux event about a successful Kustomization or HelmRelease into a deployment report.
 */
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

  /**
   * Matches the API group prefix of a metadata key. Flux's documentation shows keys with this
   * prefix, whereas its controller sends them without.
   */
  private static final Pattern API_GROUP = Pattern.compile("\"[a-z]+\\.toolkit\\.fluxcd\\.io/");

  /**
   * Captures the hash in a Flux revision: {@code main@sha1:HASH}, the older {@code main/HASH}, or a
   * bare hash.
   */
  private static final Pattern HASH = Pattern.compile("(?:^|[:/])([0-9a-f]{7,64})$");

  private FluxDeployments() {}

  /** Returns an error message if a required field is missing or invalid, and otherwise empty. */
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

  /**
   * Returns whether the event reports a successful deployment. Helm's RollbackSucceeded does not
   * count, because it usually undoes an upgrade that never succeeded.
   */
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
        FluxReportIds.id(targetHash(event.fields(), service, environment), at),
        service.isEmpty() ? event.fields().string("involvedObject.name") : service,
        "",
        commit(metadata),
        environment.isEmpty() ? "production" : environment,
        "success",
        at,
        metadata.text("revision"),
        "",
        /* assumedAt= */ Instant.EPOCH);
  }

  /**
   * Returns a hash that identifies what was deployed where, from the service, the environment and
   * the Kubernetes object, whose {@code uid} distinguishes clusters. For a HelmRelease it includes
   * the event's timestamp, because two upgrades can have the same chart revision.
   */
  private static String targetHash(Fields fields, String service, String environment) {
    Fields object = fields.at("involvedObject");
    String release = object.string("kind").equals("HelmRelease") ? fields.text("timestamp") : "";
    String name = object.string("namespace") + "/" + object.string("name");
    String target = String.join("\n", object.string("uid"), name, release, service, environment);
    return ContentHash.of(target.getBytes(UTF_8));
  }

  /**
   * Returns the hash in the metadata's {@code commit}, {@code originRevision} or {@code revision},
   * in that order of preference, or the empty string. The {@code revision} may be an artifact's
   * digest rather than a commit, which is still enough to detect a rollback.
   */
  private static String commit(Fields metadata) {
    return Stream.of("commit", "originRevision", "revision")
        .flatMap(key -> HASH.matcher(metadata.text(key)).results())
        .map(hash -> hash.group(1))
        .findFirst()
        .orElse("");
  }

  /** Reads the event's metadata. Returns empty if it is not an object or has no revision. */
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
