package dev.hookline.reports.setup;

import java.util.Locale;
import java.util.regex.Pattern;

/** How likely a name stands for a production deployment or an incident, the likeliest first. */
enum Likelihood {
  HIGH,
  MEDIUM,
  LOW,
  /** The name gives no hint. */
  UNKNOWN,
  /** Never suggested. */
  NONE;

  private static final Pattern DEPLOY = words("deploy\\w*|deliver\\w*|roll ?out|ship|promote|cd");
  private static final Pattern RELEASE = words("release|publish");
  private static final Pattern PRODUCTION = words("(?<!pre |non )(prod|production|prd|live)");
  private static final Pattern NON_PRODUCTION =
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
    boolean isProduction = hasWord(PRODUCTION, name);
    if (hasWord(CHORE, name) || (hasWord(NON_PRODUCTION, name) && !isProduction)) {
      return NONE;
    } else if (hasWord(DEPLOY, name)) {
      return hasWord(CHECK, name) ? MEDIUM : HIGH;
    } else if (hasWord(RELEASE, name)) {
      return hasWord(CHECK, name) ? LOW : MEDIUM;
    }
    if (hasWord(CHECK, name)) {
      return NONE;
    }
    return isProduction ? HIGH : UNKNOWN;
  }

  /** Rates a job. Its own name must suggest a deployment, but the workflow may name the target. */
  static Likelihood ofJob(String workflow, String job) {
    Likelihood ofJobName = ofWorkflow(job);
    boolean isNonProduction =
        hasWord(NON_PRODUCTION, workflow) && !hasWord(PRODUCTION, workflow + " " + job);
    return ofJobName == UNKNOWN || isNonProduction ? NONE : ofJobName;
  }

  static Likelihood ofEnvironment(String name) {
    if (hasWord(NON_PRODUCTION, name) || hasWord(CHECK, name)) {
      return NONE;
    }
    return hasWord(PRODUCTION, name) ? HIGH : MEDIUM;
  }

  /** Rates the label or type of an issue. */
  static Likelihood ofIssue(String name) {
    if (hasWord(INCIDENT, name)) {
      return MEDIUM;
    }
    if (hasWord(URGENT, name)) {
      return LOW;
    }
    return name.equalsIgnoreCase("bug") ? UNKNOWN : NONE;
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

  /** Returns whether a name has one of the words. Splits deployProd, deploy_prod and sev1. */
  private static boolean hasWord(Pattern words, String name) {
    String spaced =
        name.replaceAll("(?<=[a-z])(?=[A-Z])|(?<=\\d)(?=\\D)|(?<=\\D)(?=\\d)", " ")
            .replaceAll("[^A-Za-z0-9]+", " ");
    return words.matcher(spaced.toLowerCase(Locale.ROOT)).find();
  }
}
