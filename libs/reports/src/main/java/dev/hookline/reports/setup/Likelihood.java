package dev.hookline.reports.setup;

import java.util.Locale;
import java.util.regex.Pattern;

/** How likely a name stands for a production deployment or an incident, the likeliest first. */
enum Likelihood {
  HIGH,
  MEDIUM,
  LOW,
  /** The name says nothing either way. */
  UNKNOWN,
  /** Never suggested. */
  NONE;

  private static final Pattern DEPLOY = words("deploy\\w*|deliver\\w*|roll ?out|ship|promote|cd");
  private static final Pattern RELEASE = words("release|publish");
  private static final Pattern PRODUCTION = words("(?<!pre |non )(prod|production|prd|live)");
  private static final Pattern ELSEWHERE =
      words(
          "staging|stage|stg|previews?|dev|develop\\w*|qa|uat|sandbox|review|pr|docs|nightly"
              + "|(pre|non) ?prod\\w*|(to|deploy) test\\w*");
  private static final Pattern CHORE =
      words("\\w*lint\\w*|dry|draft\\w*|notes|clean ?up|notify|validate|verify|smoke");
  private static final Pattern CHECK =
      words(
          "ci|tests?|testing|checks?|build|code ?ql|scan|security|coverage|format\\w*|analy\\w+"
              + "|e 2 e|integration|stale|label\\w*|dependabot|renovate|benchmarks?");
  private static final Pattern INCIDENT =
      words("incidents?|outages?|downtime|post ?mortem|(sev|severity) [012]|p 0");
  private static final Pattern URGENT =
      words("hotfix|emergency|p 1|(prod|production|live) (bug|issue|defect|system)");

  /** Rates the name of a workflow or a job. */
  static Likelihood ofWorkflow(String name) {
    boolean isProduction = has(PRODUCTION, name);
    if (has(CHORE, name) || (has(ELSEWHERE, name) && !isProduction)) {
      return NONE;
    } else if (has(DEPLOY, name)) {
      return has(CHECK, name) ? MEDIUM : HIGH;
    } else if (has(RELEASE, name)) {
      return has(CHECK, name) ? LOW : MEDIUM;
    }
    return has(CHECK, name) ? NONE : isProduction ? HIGH : UNKNOWN;
  }

  /** Rates a job. It must say itself that it deploys, but its workflow may say where to. */
  static Likelihood ofJob(String workflow, String job) {
    Likelihood own = ofWorkflow(job);
    boolean isElsewhere = has(ELSEWHERE, workflow) && !has(PRODUCTION, workflow + " " + job);
    return own == UNKNOWN || isElsewhere ? NONE : own;
  }

  static Likelihood ofEnvironment(String name) {
    if (has(ELSEWHERE, name) || has(CHECK, name)) {
      return NONE;
    }
    return has(PRODUCTION, name) ? HIGH : MEDIUM;
  }

  /** Rates the label or type of an issue. */
  static Likelihood ofIssue(String name) {
    if (has(INCIDENT, name)) {
      return MEDIUM;
    }
    return has(URGENT, name) ? LOW : name.equalsIgnoreCase("bug") ? UNKNOWN : NONE;
  }

  /** Returns the likelihood in a repository that has deployments already. */
  Likelihood lower() {
    return switch (this) {
      case HIGH, MEDIUM -> LOW;
      case LOW, UNKNOWN, NONE -> NONE;
    };
  }

  private static Pattern words(String alternatives) {
    return Pattern.compile("\\b(" + alternatives + ")\\b");
  }

  /** Splits deployProd, deploy_prod and sev1 into words. */
  private static boolean has(Pattern words, String name) {
    String spaced =
        name.replaceAll("(?<=[a-z])(?=[A-Z])|(?<=\\d)(?=\\D)|(?<=\\D)(?=\\d)", " ")
            .replaceAll("[^A-Za-z0-9]+", " ");
    return words.matcher(spaced.toLowerCase(Locale.ROOT)).find();
  }
}
