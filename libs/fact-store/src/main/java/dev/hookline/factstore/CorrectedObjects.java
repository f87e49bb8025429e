package dev.hookline.factstore;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.Correction;
import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.ModelObject;
import dev.hookline.model.PullRequest;
import dev.hookline.model.Release;
import dev.hookline.model.Tag;
import dev.hookline.model.WorkflowRun;
import dev.hookline.schema.objects.Literals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The objects of all repositories whose id is the name of a deployment in a correction. {@link
 * dev.hookline.facts.scope.CorrectionScopes} needs them.
 */
record CorrectedObjects(Map<Class<?>, List<? extends ModelObject>> byType) {

  static final CorrectedObjects NONE = new CorrectedObjects(Map.of());

  /** For each type, the SQL expression for the id of the deployment that it may be. */
  private static final Map<Class<? extends ModelObject>, String> ID_EXPRESSIONS =
      Map.of(
          DeploymentStatus.class, "deployment_id",
          WorkflowRun.class, "toString(run_id)",
          Release.class, "toString(id)",
          Tag.class, "name",
          PullRequest.class, "toString(number)");

  /** Reads the changed tables again. Sends no query unless a correction needs it. */
  CorrectedObjects refresh(ObjectReader reader, Catalog catalog, Predicate<String> hasChanged) {
    List<String> ids =
        catalog.corrections().stream()
            // A corrected deployment with a service can only be in the scope of that service.
            .filter(correction -> correction.isOfIncident() || correction.service().isEmpty())
            .map(Correction::deployment)
            .filter(name -> !name.isEmpty())
            .flatMap(CorrectedObjects::idsIn)
            .distinct()
            .toList();
    if (ids.isEmpty()) {
      return NONE;
    }
    Map<Class<?>, List<? extends ModelObject>> refreshed = new HashMap<>(byType);
    ID_EXPRESSIONS.forEach(
        (type, expression) -> {
          if (hasChanged.test(ObjectReader.type(type).table())) {
            refreshed.put(type, reader.read(type, expression + " IN " + Literals.of(ids)));
          }
        });
    return new CorrectedObjects(refreshed);
  }

  /** A name may start with a source, and may end with the attempt of a workflow run. */
  private static Stream<String> idsIn(String name) {
    String id = name.substring(name.indexOf(':') + 1);
    return Stream.of(name, id, id.replaceFirst("/\\d+$", ""));
  }
}
