package dev.hookline.reports.setup;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.deployment.TagFamily;
import dev.hookline.facts.deployment.TagPatterns;
import dev.hookline.facts.deployment.VersionTag;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.setup.RuleAssumptions.Use;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Lists the families of tags and releases, such as {@code v*} and {@code tokio-*}, and whether each
 * counts as a deployment.
 */
final class TagAssumptions {

  /**
   * Groups the tags that differ only in their numbers, such as {@code v1.2} and {@code v1.3}, and
   * returns each group's newest tag and its number of tags in the time range. Groups without a tag
   * in the time range are included, so that a suggested pattern can avoid matching them.
   */
  private static final String TAGS =
      """
      SELECT repository, argMax(tag, (at, tag)) AS newest_tag, max(at) AS newest_at,
             countIf(is_in_period) AS tags, countIf(is_in_period AND is_release) AS releases,
             max((repository, tag) IN (
               SELECT repo_name, deployment_id FROM v_deployments
               WHERE org = {org:String} AND method = 'tag' AND environment = '' AND environment_decided_by = 'default'
                 AND succeeded_at >= {from:DateTime64(3, 'UTC')})) AS is_counted_by_default
      FROM (
        SELECT repository, tag, max(tagged_at) AS at, max(has_release) AS is_release,
               at >= {from:DateTime64(3, 'UTC')} AND at < {to:DateTime64(3, 'UTC')} AS is_in_period
        FROM (SELECT source, repo_id, name AS tag, pushed_at AS tagged_at, false AS has_release
              FROM tags WHERE org = {org:String}
              UNION ALL
              SELECT source, repo_id, tag, if(is_first_edit, created_at, published_at), true
              FROM releases FINAL WHERE org = {org:String} AND NOT is_prerelease) AS tagged
        JOIN (SELECT source, repo_id, name AS repository, is_archived FROM repositories FINAL
              WHERE org = {org:String} ORDER BY version DESC, name DESC LIMIT 1 BY source, repo_id) AS named
        USING (source, repo_id)
        WHERE NOT is_archived
        GROUP BY repository, tag)
      GROUP BY repository, replaceRegexpAll(tag, '[0-9]+([._-][0-9]+)+|[0-9a-f]{7,}|[0-9]+$', '0')
      ORDER BY tags DESC, newest_at DESC, repository, newest_tag LIMIT {limit:UInt32}
      """;

  /** A family of tags in one repository, with the result rows that belong to it. */
  private record Family(String name, List<String> patterns, List<ResultRow> rows) {
    long sum(String column) {
      return rows.stream().mapToLong(row -> row.number(column)).sum();
    }

    boolean isCountedByDefault() {
      return rows.stream().anyMatch(row -> row.isTrue("is_counted_by_default"));
    }

    boolean isCountedBy(Catalog.Rule rule) {
      TagPatterns counted = new TagPatterns(rule.pattern(), List.of());
      String column = rule.by() == Catalog.By.RELEASE ? "releases" : "tags";
      return (rule.by() == Catalog.By.TAG || rule.by() == Catalog.By.RELEASE)
          && rows.stream()
              .anyMatch(row -> row.number(column) > 0 && counted.matches(row.text("newest_tag")));
    }

    /**
     * Returns a {@code deployments} rule that counts this tag family. It uses {@code by: release}
     * if most of the tags have a release and the family does not already count by default, and
     * {@code by: tag} otherwise.
     */
    JsonNode rule(String repository) {
      boolean isReleased = !isCountedByDefault() && 2 * sum("releases") > sum("tags");
      ObjectNode rule = RuleAssumptions.rule(isReleased ? "release" : "tag", repository);
      patterns.forEach(rule.putArray("pattern")::add);
      return rule;
    }
  }

  private final AssumptionSource source;
  private final DeployedServices deployed;

  TagAssumptions(AssumptionSource source, DeployedServices deployed) {
    this.source = source;
    this.deployed = deployed;
  }

  AssumptionList read() {
    List<ResultRow> rows = source.rows(source.bind(TAGS));
    RuleAssumptions assumptions = new RuleAssumptions(source, deployed);
    new TreeMap<>(rows.stream().collect(groupingBy(row -> row.text("repository"))))
        .forEach(
            (repository, ownRows) -> add(repository, families(repository, ownRows), assumptions));
    return AssumptionList.of(
        "tags",
        "Families of tags",
        "Tags and releases are deployments only if the catalog says so, or in an imported clone."
            + " Pre-releases are not listed.",
        assumptions.toList(),
        rows);
  }

  private static List<Family> families(String repository, List<ResultRow> rows) {
    Map<String, ResultRow> rowByTag =
        rows.stream().collect(toMap(row -> row.text("newest_tag"), row -> row));
    Map<String, Instant> times =
        rows.stream().collect(toMap(row -> row.text("newest_tag"), row -> row.time("newest_at")));
    List<Family> families = new ArrayList<>();
    for (TagFamily family : TagFamily.allOf(repository, times)) {
      List<ResultRow> ownRows = family.tags().stream().map(rowByTag::get).toList();
      families.add(new Family(family.name(), family.patterns(), ownRows));
    }
    // Tags with a counter, such as deploy-812, are not versions, but they may mark deployments.
    for (ResultRow row : rows) {
      VersionTag.parse(row.text("newest_tag"))
          .filter(tag -> tag.isCounter() && tag.suffix().isEmpty() && !tag.prefix().isEmpty())
          .map(tag -> tag.prefix() + "*")
          .ifPresent(name -> families.add(new Family(name, List.of(name), List.of(row))));
    }
    return families.stream().filter(family -> family.sum("tags") > 0).toList();
  }

  private static void add(String repository, List<Family> families, RuleAssumptions assumptions) {
    for (Family family : families) {
      Use use = new Use(family.name(), "tag", repository, family.sum("tags"));
      Optional<Catalog.Rule> countingRule = assumptions.findRule(repository, family::isCountedBy);
      if (countingRule.isPresent()) {
        assumptions.addCounted(use, countingRule.get());
      } else if (family.isCountedByDefault()) {
        assumptions.addCountedByDefault(use);
      } else {
        // Adding a rule turns off the default for imported clones, so the edit also adds a rule for
        // the family that counts by default.
        List<JsonNode> rules =
            families.stream()
                .filter(kept -> kept.equals(family) || kept.isCountedByDefault())
                .map(kept -> kept.rule(repository))
                .toList();
        assumptions.addUncounted(use, /* looksLikeDeployment= */ true, rules);
      }
    }
  }
}
