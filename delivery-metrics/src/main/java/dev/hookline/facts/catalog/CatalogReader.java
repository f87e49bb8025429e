package dev.hookline.facts.catalog;

import dev.hookline.facts.catalog.Catalog.By;
import dev.hookline.facts.catalog.Catalog.DeployedFrom;
import dev.hookline.facts.catalog.Catalog.Incidents;
import dev.hookline.facts.catalog.Catalog.Rule;
import dev.hookline.facts.catalog.Catalog.Service;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates a parsed catalog and fills in the defaults. */
final class CatalogReader {

  private static final Section DEFAULTS = CatalogDefaults.ROOT;
  private static final Duration DEFAULT_WINDOW = Duration.ofDays(2);
  private static final Pattern DURATION = Pattern.compile("([1-9]\\d{0,4}) ?([mhd])");
  private static final String REPOSITORY = "a repository, such as acme/shop";

  private CatalogReader() {}

  static Catalog read(Section root) {
    root.allow(
        "organisation",
        "deployments",
        "production",
        "deploying_jobs",
        "rollback_workflows",
        "incidents",
        "hotfixes",
        "release_branches",
        "merge_subjects",
        "issues",
        "corrections",
        "services",
        "people",
        "teams",
        "agents",
        "bots",
        "timezone",
        "working_hours");
    List<Rule> rules = root.sections("deployments").stream().map(CatalogReader::rule).toList();
    Section issues = root.section("issues").allow("dropped", "bugs");
    Section services = root.section("services");
    ZoneId timezone = timezone(root, "UTC");
    return new Catalog(
        rules.isEmpty() ? List.of(Rule.DEFAULT) : rules,
        root.patterns("production", DEFAULTS),
        root.patterns("deploying_jobs", DEFAULTS),
        root.patterns("rollback_workflows", DEFAULTS),
        incidents(root.section("incidents")),
        root.patterns("hotfixes", DEFAULTS),
        root.patterns("release_branches", DEFAULTS),
        root.patterns("merge_subjects", DEFAULTS),
        new Catalog.Issues(
            issues.patterns("dropped", DEFAULTS.section("issues")),
            issues.patterns("bugs", DEFAULTS.section("issues"))),
        root.sections("corrections").stream().map(Correction::read).toList(),
        services.values().keySet().stream()
            .map(name -> service(name, services.section(name)))
            .toList(),
        lists(root.section("people"), Section::lowerCase),
        lists(root.section("teams"), Section::texts),
        root.lowerCase("agents"),
        root.lowerCase("bots"),
        timezone,
        WorkSchedule.read(root.section("working_hours"), timezone));
  }

  static ZoneId timezone(Section section, String defaultName) {
    String name = section.has("timezone") ? section.text("timezone") : defaultName;
    // Java also knows the zones of System V, which ClickHouse does not.
    if (!ZoneId.getAvailableZoneIds().contains(name) || name.startsWith("SystemV/")) {
      throw section.error(
          "timezone", "must be an IANA time zone, such as Europe/Berlin; got '" + name + "'");
    }
    return ZoneId.of(name);
  }

  private static Rule rule(Section rule) {
    String kinds = "one of deployment_status, workflow, release, tag, merge";
    String kind = rule.required("by", kinds);
    By by =
        Stream.of(By.values())
            .filter(value -> value.name().toLowerCase(Locale.ROOT).equals(kind))
            .findFirst()
            .orElseThrow(() -> rule.error("by", "must be " + kinds + "; got '" + kind + "'"));
    rule.allow("by", "name", "job", "environment", "repository", "branch", "pattern");
    requireKind(rule, "job", by == By.WORKFLOW, "workflow");
    requireKind(rule, "branch", by == By.MERGE || by == By.WORKFLOW, "merge or workflow");
    requireKind(rule, "pattern", by == By.TAG || by == By.RELEASE, "tag or release");
    return new Rule(
        by,
        by == By.WORKFLOW ? rule.required("name", "the name of the workflow") : rule.text("name"),
        rule.text("job"),
        rule.text("environment"),
        rule.text("repository"),
        rule.text("branch"),
        rule.patterns("pattern"));
  }

  private static void requireKind(Section rule, String key, boolean applies, String kinds) {
    if (rule.has(key) && !applies) {
      throw rule.error(key, "applies only if 'by' is " + kinds + "; remove it");
    }
  }

  private static Incidents incidents(Section incidents) {
    incidents.allow(
        "labels",
        "types",
        "external",
        "match",
        "window",
        "severities",
        "service_labels",
        "environment_labels",
        "ignored_alerts");
    Section defaults = DEFAULTS.section("incidents");
    Patterns labels = incidents.patterns("labels", defaults);
    Patterns types = incidents.patterns("types", defaults);
    String match = incidents.text("match");
    if (!List.of("", "any", "all").contains(match)) {
      throw incidents.error("match", "must be any or all; got '" + match + "'");
    }
    if (match.equals("all") && (labels.listed().isEmpty() || types.listed().isEmpty())) {
      throw incidents.error("match", "is all, which needs both labels and types; set both");
    }
    return new Incidents(
        labels,
        types,
        incidents.patterns("external", defaults),
        match.equals("all"),
        incidents.has("window") ? window(incidents) : DEFAULT_WINDOW,
        incidents.patterns("severities", defaults),
        labelNames("service_labels", incidents, defaults),
        labelNames("environment_labels", incidents, defaults),
        incidents.patterns("ignored_alerts", defaults));
  }

  private static List<String> labelNames(String key, Section... sections) {
    return Stream.of(sections).flatMap(section -> section.texts(key).stream()).toList();
  }

  private static Duration window(Section incidents) {
    String text = incidents.text("window");
    Matcher duration = DURATION.matcher(text);
    if (!duration.matches()) {
      throw incidents.error(
          "window", "must be 1 to 99999 with a unit, such as 90m, 48h or 7d; got '" + text + "'");
    }
    long amount = Long.parseLong(duration.group(1));
    return switch (duration.group(2)) {
      case "m" -> Duration.ofMinutes(amount);
      case "h" -> Duration.ofHours(amount);
      default -> Duration.ofDays(amount);
    };
  }

  private static Service service(String name, Section service) {
    service.allow(
        "repository",
        "team",
        "path",
        "paths",
        "environment",
        "project",
        "tags",
        "aliases",
        "deployed_from");
    if (service.has("path") && service.has("paths")) {
      throw service.error("path", "cannot stand beside paths; move its value into paths");
    }
    String key = service.has("path") ? "path" : "paths";
    List<String> paths =
        (service.has("path") ? List.of(service.text(key)) : service.texts(key))
            .stream().map(path -> directory(service, key, path)).toList();
    Section manifests = service.section("deployed_from").allow("repository", "path");
    return new Service(
        name,
        service.text("team"),
        service.patterns("aliases"),
        service.required("repository", REPOSITORY),
        paths.contains("") ? List.of() : paths,
        service.text("environment"),
        service.text("project"),
        service.patterns("tags"),
        service.has("deployed_from")
            ? new DeployedFrom(
                manifests.required("repository", REPOSITORY),
                directory(manifests, "path", manifests.text("path")))
            : null);
  }

  /**
   * Normalises a directory to end in a slash, so that {@code apps/cart} does not match {@code
   * apps/cart-api}. The root directory becomes an empty string.
   */
  private static String directory(Section section, String key, String path) {
    if (path.contains("*")) {
      throw section.error(
          key, "cannot hold a pattern; name a directory, such as apps/cart/; got '" + path + "'");
    }
    return (path.endsWith("/") ? path : path + "/").replaceFirst("^\\.?/", "");
  }

  private static Map<String, List<String>> lists(
      Section named, BiFunction<Section, String, List<String>> readList) {
    Map<String, List<String>> lists = new TreeMap<>();
    named.values().keySet().forEach(name -> lists.put(name, readList.apply(named, name)));
    return Collections.unmodifiableMap(lists);
  }
}
