package dev.hookline.reports.panel;

import dev.hookline.config.Durations;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.Period;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The parameters of a panel query.
 *
 * @param org the organisation
 * @param repo its name; empty: all
 * @param repoId 0: all
 * @param team empty: all
 * @param service empty: all
 * @param from the start, inclusive
 * @param to the end, exclusive
 * @param period {@code day}, {@code week}, {@code month}, {@code quarter} or {@code year}
 * @param zone in which days begin
 */
public record PanelFilter(
    String org,
    String repo,
    long repoId,
    String team,
    String service,
    Instant from,
    Instant to,
    String period,
    ZoneId zone) {

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMM yyyy", Locale.ROOT);

  private static final List<String> PERIODS = List.of("day", "week", "month", "quarter", "year");
  private static final Duration DEFAULT_SPAN = Duration.ofDays(90);
  private static final Instant MIN_TIME = Instant.parse("2000-01-01T00:00:00Z");
  private static final Instant MAX_TIME = Instant.parse("2100-01-01T00:00:00Z");
  private static final List<String> ZONES =
      ZoneId.getAvailableZoneIds().stream().filter(zone -> !zone.startsWith("SystemV/")).toList();
  private static final int MAX_PERIODS = 1_500;

  /** Creates a filter for all services. */
  public PanelFilter(
      String org,
      String repo,
      long repoId,
      String team,
      Instant from,
      Instant to,
      String period,
      ZoneId zone) {
    this(org, repo, repoId, team, "", from, to, period, zone);
  }

  /**
   * Parses a filter from user input.
   *
   * @param input org, repo, team, service, from, to, period and tz, each optional. The key at
   *     narrows the range to the period that contains that day
   * @throws ParameterException if a value is invalid. An unknown organisation is valid and has no
   *     data
   */
  public static PanelFilter parse(Map<String, String> input, KnownNames names, Instant now) {
    Function<String, Optional<String>> value =
        name -> Optional.ofNullable(input.get(name)).filter(text -> !text.isEmpty());
    String period = KnownNames.validate("period", value.apply("period").orElse("week"), PERIODS);
    ZoneId zone = ZoneId.of(KnownNames.validate("tz", value.apply("tz").orElse("UTC"), ZONES));
    Instant to = value.apply("to").map(text -> parseTime("to", text, now, zone)).orElse(now);
    Instant from =
        value
            .apply("from")
            .map(text -> parseTime("from", text, now, zone))
            // the first week of a chart is a whole one
            .orElseGet(
                () -> startOf("week", to.minus(DEFAULT_SPAN), zone).atStartOfDay(zone).toInstant());
    if (!from.isBefore(to)) {
      throw new ParameterException("from must be before the end, " + to + "; got " + from);
    }
    if (from.atZone(zone).plus(length(period).multipliedBy(MAX_PERIODS)).toInstant().isBefore(to)) {
      throw new ParameterException(
          "period '%s' gives more than %d rows; choose a longer period or a shorter time"
              .formatted(period, MAX_PERIODS));
    }
    String org = value.apply("org").orElseGet(names::onlyOrganisation);
    Map<String, Long> repositories =
        value.apply("repo").isEmpty() ? Map.of() : names.repositories(org);
    String repo =
        value.apply("repo").map(name -> repository(name, repositories.keySet())).orElse("");
    String team =
        value
            .apply("team")
            .map(name -> KnownNames.validate("team", name, names.teams(org)))
            .orElse("");
    String service =
        value
            .apply("service")
            .map(name -> KnownNames.validate("service", name, names.services(org)))
            .orElse("");
    PanelFilter filter =
        new PanelFilter(
            org, repo, repositories.getOrDefault(repo, 0L), team, service, from, to, period, zone);
    return value
        .apply("at")
        .map(day -> filter.periodOf(parseTime("at", day, now, zone)))
        .orElse(filter);
  }

  /** Drops the repository, the team or the service if the query has no parameter for it. */
  PanelFilter reducedTo(Set<String> parameters) {
    boolean byRepo = parameters.contains("repo_id");
    return new PanelFilter(
        org,
        byRepo ? repo : "",
        byRepo ? repoId : 0,
        parameters.contains("team") ? team : "",
        parameters.contains("service") ? service : "",
        from,
        to,
        period,
        zone);
  }

  /** Narrows the range to one point of a chart. The first and last periods may be partial. */
  private PanelFilter periodOf(Instant at) {
    LocalDate first = startOf(period, at, zone);
    Instant start = Collections.max(List.of(from, first.atStartOfDay(zone).toInstant()));
    Instant end =
        Collections.min(List.of(to, first.plus(length(period)).atStartOfDay(zone).toInstant()));
    if (!start.isBefore(end)) {
      throw new ParameterException(
          "at is outside the chosen time; choose a time that includes " + first);
    }
    return new PanelFilter(org, repo, repoId, team, service, start, end, period, zone);
  }

  /** Returns the first day of each period, as internal_periods does. */
  List<LocalDate> periods() {
    LocalDate last = startOf(period, to.minusMillis(1), zone);
    return startOf(period, from, zone).datesUntil(last.plusDays(1), length(period)).toList();
  }

  /** Returns this filter with the next longer period that gives at most so many, or with years. */
  PanelFilter withMaxPeriods(int max) {
    if (period.equals("year") || periods().size() <= max) {
      return this;
    }
    String longer = PERIODS.get(PERIODS.indexOf(period) + 1);
    return new PanelFilter(org, repo, repoId, team, service, from, to, longer, zone)
        .withMaxPeriods(max);
  }

  /** Returns whether the last period has not ended. */
  boolean isRunning(Instant now) {
    LocalDate end = startOf(period, to.minusMillis(1), zone).plus(length(period));
    return now.isBefore(end.atStartOfDay(zone).toInstant());
  }

  private static LocalDate startOf(String period, Instant at, ZoneId zone) {
    LocalDate day = LocalDate.ofInstant(at, zone);
    return switch (period) {
      case "day" -> day;
      case "week" -> day.with(DayOfWeek.MONDAY);
      case "month" -> day.withDayOfMonth(1);
      case "quarter" -> day.withDayOfMonth(1).with(day.getMonth().firstMonthOfQuarter());
      default -> day.withDayOfYear(1);
    };
  }

  private static Period length(String period) {
    return switch (period) {
      case "day" -> Period.ofDays(1);
      case "week" -> Period.ofWeeks(1);
      case "month" -> Period.ofMonths(1);
      case "quarter" -> Period.ofMonths(3);
      default -> Period.ofYears(1);
    };
  }

  /** Resolves a repository name, whose owner is optional. */
  private static String repository(String name, Set<String> known) {
    List<String> found = known.stream().filter(full -> full.endsWith("/" + name)).toList();
    return found.size() == 1 && !known.contains(name)
        ? found.get(0)
        : KnownNames.validate("repo", name, known);
  }

  private static Instant parseTime(String name, String text, Instant now, ZoneId zone) {
    Instant time;
    try {
      time =
          Character.isLetter(text.charAt(text.length() - 1))
              ? now.minus(Durations.parse(text))
              : LocalDate.parse(text).atStartOfDay(zone).toInstant();
    } catch (DateTimeException | IllegalArgumentException | ArithmeticException e) {
      throw new ParameterException(
          name + " must be a day such as 2026-03-02, or a time ago such as 7d; got '" + text + "'");
    }
    if (time.isBefore(MIN_TIME) || time.isAfter(MAX_TIME)) {
      throw new ParameterException(name + " must be in the years 2000 to 2099; got '" + text + "'");
    }
    return time;
  }

  /** The values of the panels' parameters. */
  public Map<String, String> parameters() {
    return Map.of(
        "org",
        org,
        "repo_id",
        Long.toString(repoId),
        "team",
        team,
        "service",
        service,
        "from",
        clickHouse(from),
        "to",
        clickHouse(to),
        "period",
        period,
        "tz",
        zone.getId());
  }

  /** One line such as {@code acme, team core, 22 Dec 2025 to 20 Mar 2026 (UTC)}. */
  @Override
  public String toString() {
    return org
        + (repo.isEmpty() ? "" : ", " + repo)
        + (team.isEmpty() ? "" : ", team " + team)
        + (service.isEmpty() ? "" : ", service " + service)
        + ", "
        + DAY.format(from.atZone(zone))
        + " to "
        // the end is exclusive
        + DAY.format(to.minusMillis(1).atZone(zone))
        + " ("
        + zone.getId()
        + ")";
  }

  private static String clickHouse(Instant time) {
    return String.format(Locale.ROOT, "%d.%03d", time.getEpochSecond(), time.getNano() / 1_000_000);
  }
}
