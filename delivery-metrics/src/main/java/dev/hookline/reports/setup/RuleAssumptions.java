package dev.hookline.reports.setup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.reports.setup.Assumption.Meaning;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Builds the Setup page's entries for workflows and for tag families such as {@code v*}, either of
 * which the catalog can count as deployments. A workflow or family with the same name and status in
 * several repositories gets a single entry.
 */
final class RuleAssumptions {
  private static final int MAX_NAMED_REPOSITORIES = 3;

  /** Whether a workflow or tag family counts as a deployment in a repository, and why. */
  private enum Status {
    COUNTED("Counts as a deployment in %s.", DecidedBy.CATALOG),
    COUNTED_BY_DEFAULT(
        "Counts as a deployment in %s, as the main family of a clone.", DecidedBy.DEFAULT),
    MISSED("Does not count, and nothing else counts as a deployment in %s.", DecidedBy.NOBODY),
    UNLIKELY("Does not count in %s. Its name does not say that it deploys.", DecidedBy.NOBODY),
    REDUNDANT("Does not count in %s, where other deployments count.", DecidedBy.NOBODY);

    final String meaning;
    final DecidedBy decidedBy;

    Status(String meaning, DecidedBy decidedBy) {
      this.meaning = meaning;
      this.decidedBy = decidedBy;
    }
  }

  /** A workflow or tag family in one repository, with its number of runs or tags. */
  record Use(String name, String noun, String repository, long count) {}

  private record Key(String name, String noun, Status status) {}

  /** A {@link Use}, with the {@code deployments} rules that its suggested edit adds or removes. */
  private record Member(Use use, List<JsonNode> rules) {}

  private final Map<Key, List<Member>> groups = new LinkedHashMap<>();
  private final Catalog catalog;
  private final CatalogEditor editor;
  private final List<JsonNode> entries;
  private final DeployedServices deployed;

  RuleAssumptions(AssumptionSource source, DeployedServices deployed) {
    this.catalog = source.catalog();
    this.editor = source.editor();
    this.entries = editor.rules();
    this.deployed = deployed;
  }

  /** Creates a {@code deployments} rule with only its {@code by} and {@code repository} keys. */
  static ObjectNode rule(String by, String repository) {
    return JsonNodeFactory.instance.objectNode().put("by", by).put("repository", repository);
  }

  /**
   * Returns the first {@code deployments} rule that applies to the repository and meets the
   * condition.
   */
  Optional<Catalog.Rule> findRule(String repository, Predicate<Catalog.Rule> condition) {
    return catalog.rulesFor(repository).stream().filter(condition).findFirst();
  }

  void addCounted(Use use, Catalog.Rule rule) {
    add(use, Status.COUNTED, List.of(entryOf(rule)));
  }

  /**
   * Adds a tag family that counts as deployments by default, because its repository is an imported
   * git clone. The suggested edit stops counting that repository's tags.
   */
  void addCountedByDefault(Use use) {
    ObjectNode noTags = rule("tag", use.repository()).put("pattern", "!*");
    add(use, Status.COUNTED_BY_DEFAULT, withGeneralRules(use.repository(), List.of(noTags)));
  }

  /**
   * Adds a workflow or tag family that does not count as a deployment.
   *
   * @param looksLikeDeployment whether to mark it as doubtful if the repository has no other
   *     deployments
   * @param rules the rules that would make it count
   */
  void addUncounted(Use use, boolean looksLikeDeployment, List<JsonNode> rules) {
    Status status = looksLikeDeployment ? Status.MISSED : Status.UNLIKELY;
    if (deployed.deploying().contains(use.repository())) {
      status = Status.REDUNDANT;
    }
    add(use, status, withGeneralRules(use.repository(), rules));
  }

  List<Assumption> toList() {
    List<Assumption> assumptions = new ArrayList<>();
    groups.forEach((key, members) -> assumptions.add(assumption(key, members)));
    return assumptions;
  }

  private void add(Use use, Status status, List<JsonNode> rules) {
    groups
        .computeIfAbsent(new Key(use.name(), use.noun(), status), key -> new ArrayList<>())
        .add(new Member(use, rules));
  }

  private Assumption assumption(Key key, List<Member> members) {
    List<String> repositories =
        members.stream().map(member -> member.use().repository()).distinct().sorted().toList();
    String place =
        repositories.size() > MAX_NAMED_REPOSITORIES
            ? repositories.size() + " repositories"
            : String.join(", ", repositories);
    List<JsonNode> rules = members.stream().flatMap(member -> member.rules().stream()).toList();
    Status status = key.status();
    CatalogEdit edit =
        switch (status) {
          case COUNTED -> editor.removeRules(rules);
          case COUNTED_BY_DEFAULT -> editor.addRules("Stop counting it", rules);
          default -> editor.addRules("Count it as a deployment", rules);
        };
    return Assumption.of(
        key.name(),
        members.stream().mapToLong(member -> member.use().count()).sum(),
        key.noun(),
        new Meaning(status.meaning.formatted(place), status.decidedBy, status == Status.MISSED),
        List.of(edit));
  }

  /**
   * Returns the {@code deployments} rules to add for a repository: copies of the organisation-wide
   * rules that it uses now, followed by {@code newRules}. The copies are needed because
   * organisation-wide rules apply only to repositories without rules of their own.
   */
  private List<JsonNode> withGeneralRules(String repository, List<JsonNode> newRules) {
    List<JsonNode> rules = new ArrayList<>();
    for (Catalog.Rule rule : catalog.rulesFor(repository)) {
      if (rule.equals(Catalog.Rule.DEFAULT)) {
        if (deployed.withStatuses().contains(repository)) {
          rules.add(rule("deployment_status", repository));
        }
      } else if (rule.repository().isEmpty()) {
        rules.add(entryOf(rule).<ObjectNode>deepCopy().put("repository", repository));
      }
    }
    rules.addAll(newRules);
    return rules;
  }

  private JsonNode entryOf(Catalog.Rule rule) {
    return entries.get(catalog.deployments().indexOf(rule));
  }
}
