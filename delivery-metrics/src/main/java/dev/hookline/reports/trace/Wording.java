package dev.hookline.reports.trace;

import static java.util.Map.entry;

import dev.hookline.clients.Numbers;
import dev.hookline.facts.catalog.Correction;
import dev.hookline.panels.ResultRow;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Formats times, names and reasons for the detail pages. Times are shown in {@code zone}, and
 * without the year if it is the year of {@code now}.
 */
public record Wording(ZoneId zone, Instant now) {
  private static final DateTimeFormatter THIS_YEAR =
      DateTimeFormatter.ofPattern("EEE d MMM, HH:mm", Locale.US);
  private static final DateTimeFormatter OTHER_YEAR =
      DateTimeFormatter.ofPattern("EEE d MMM yyyy, HH:mm", Locale.US);
  private static final Pattern GENERATED_ID =
      Pattern.compile("(?i)[0-9a-f]{8}-[0-9a-f]{4}-|[0-9a-f]{16}");
  private static final int MAX_NAMES = 3;
  private static final int MAX_LISTED_NAMES = 5;

  /**
   * Explains why the metrics do not count a row, keyed by its {@code why_not} value. A value
   * without an entry is displayed as it is.
   */
  private static final Map<String, String> REASONS =
      Map.ofEntries(
          entry("promotion", "it moves merged changes to another branch"),
          entry("backport", "it is a backport, and its original counts"),
          entry("bot", "a bot made it"),
          entry("change of manifests", "it changes a GitOps repository"),
          entry("in no service's paths", "its files are in no service's paths"),
          entry("before the first deployment", "an unreported deployment probably shipped it"),
          entry("pull request not seen", "it may be a squash, whose work began at an unknown time"),
          entry("time of the tag not known", "the time of its tag or release is not known"),
          entry("repository archived", "its repository is archived or deleted"),
          entry("draft", "it is a draft"),
          entry("external", "the catalog's incidents.external says that no deployment caused it"),
          entry("same rollout", "an earlier deployment of the same rollout counts"),
          entry("same outage", "an earlier alert or page reported the same outage"),
          entry("project has no service", "the catalog ties its project to no deployed service"),
          entry(
              "unclassified environment",
              "nothing says that its environment is production; Setup shows the line that does"),
          entry("before the merge", "a run for a pull request made it before the merge"),
          entry(
              "job does not deploy",
              "its job only names the environment; if the job deploys, add it to the catalog's deploying_jobs"),
          entry("pre-release", "it is a pre-release"),
          entry("already released", "it is a further tag on a commit that was released before"));

  String time(Instant time) {
    ZonedDateTime local = time.atZone(zone);
    return (local.getYear() == now.atZone(zone).getYear() ? THIS_YEAR : OTHER_YEAR).format(local);
  }

  /** Returns " since " followed by the time of the latest deployment; empty if there is none. */
  String since(Stream<ResultRow> deployments) {
    return deployments
        .map(deployment -> deployment.time("live_at"))
        .max(Instant::compareTo)
        .map(last -> " since " + time(last))
        .orElse("");
  }

  static long seconds(Instant from, Instant to) {
    return Math.max(0, to.getEpochSecond() - from.getEpochSecond());
  }

  static String duration(Instant from, Instant to) {
    return Numbers.duration((double) seconds(from, to));
  }

  /** Joins names as "a, b and c". More than four are shortened, as in "a, b, c and 9 more". */
  static String names(List<String> names) {
    int last = Math.min(names.size() - 1, MAX_NAMES);
    if (last < 1) {
      return String.join("", names);
    }
    return String.join(", ", names.subList(0, last))
        + " and "
        + (names.size() > last + 1 ? (names.size() - last) + " more" : names.get(last));
  }

  /** Joins up to five names with commas, and says how many more there are. */
  public static String firstFew(List<String> names) {
    int omitted = names.size() - MAX_LISTED_NAMES;
    return omitted > 0
        ? String.join(", ", names.subList(0, MAX_LISTED_NAMES)) + " and " + omitted + " more"
        : String.join(", ", names);
  }

  /** Returns "Counted" if the metrics count a row, and otherwise "Not counted" with the reason. */
  static String counted(ResultRow row) {
    if (row.isTrue("counted")) {
      return "Counted";
    }
    String reason = row.text("why_not");
    return reason.startsWith(Correction.WHY_NOT_PREFIX)
        ? "Not counted, because of a correction in the catalog"
        : "Not counted: " + REASONS.getOrDefault(reason, reason);
  }

  /**
   * Returns a sentence that quotes the reason for the catalog's correction of a deployment or
   * incident; empty if the row has no correction.
   */
  static String correction(ResultRow row) {
    return row.has("correction")
        ? " Corrected in the catalog: “" + row.text("correction") + "”"
        : "";
  }

  /** Returns a name such as acme/shop#12 or acme/shop@0123abc. */
  public static String changeName(ResultRow change) {
    return change.text("repo_name")
        + (change.has("number") ? "#" + change.text("number") : "@" + shortSha(change.text("id")));
  }

  /** Returns the incident's key, or "Incident" if the key is a generated id such as a UUID. */
  static String incidentName(ResultRow incident) {
    String key = incident.text("issue_key");
    return key.isEmpty() || GENERATED_ID.matcher(key).find() ? "Incident" : key;
  }

  static String incidentTitle(ResultRow incident) {
    String name = incidentName(incident);
    return name.equals("Incident") ? name : "Incident " + name;
  }

  public static String shortSha(String sha) {
    return sha.substring(0, Math.min(7, sha.length()));
  }

  /** Returns a row's URL at the provider, or an empty string if it is not an HTTP URL. */
  static String url(ResultRow row) {
    String url = row.text("url");
    return url.startsWith("https://") || url.startsWith("http://") ? url : "";
  }
}
