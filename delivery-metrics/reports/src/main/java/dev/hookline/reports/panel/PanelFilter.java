package dev.hookline.reports.panel;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Durations;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The parameters of a panel query.
 *
 * @param repo the repository's name, or empty for all repositories
 * @param repoId the repository's id, or 0 for all repositories
 * @param team empty for all teams; {@link #NO_TEAM} for what counts for no team
 * @param service empty for all services
 * @param from the start of the range, inclusive
 * @param to the end of the range, exclusive
 * @param zone the time zone in which days begin
 */
public record PanelFilter(
    String org,
    String repo,
    long repoId,
    String team,
    String service,
    Instant from,
    Instant to,
    PeriodUnit period,
    ZoneId zone) {

  /** The value of the team filter that selects the rows without a team. */
  public static final String NO_TEAM = "no team";

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMM yyyy", Locale.ROOT);

  private static final Duration DEFAULT_SPAN = Duration.ofDays(90);
  private static final Instant MIN_TIME = Instant.parse("2000-01-01T00:00:00Z");
  private static final Instant MAX_TIME = Instant.parse("2100-01-01T00:00:00Z");
  private static final List<String> ZONES =
      ZoneId.getAvailableZoneIds().stream().filter(zone -> !zone.startsWith("SystemV/")).toList();
  private static final int MAX_PERIODS = 1_500;

  /** Returns a filter for a whole organisation in UTC. */
  public static PanelFilter of(String org, Instant from, Instant to) {
    return new PanelFilter(
        org, "", 0, "", "", from, to, PeriodUnit.suiting(from, to), ZoneId.of("UTC"));
  }

  /**
   * Parses a filter from user input.
   *
   * @param input org, repo, team, service, from, to, period and tz, each optional. The default
   *     period suits the length of the range. The key at narrows the range to the period that
   *     contains that day
   * @throws ParameterException if a value is invalid. An unknown organisation is valid and has no
   *     data
   */
  public static PanelFilter parse(Map<String, String> input, KnownNames names, Instant now) {
    Map<String, String> values = new HashMap<>(input);
    values.values().removeIf(String::isEmpty);
    Optional<PeriodUnit> chosen = Optional.ofNullable(values.get("period")).map(PeriodUnit::parse);
    ZoneId zone = ZoneId.of(KnownNames.validate("tz", values.getOrDefault("tz", "UTC"), ZONES));
    Instant to = values.containsKey("to") ? parseTime("to", values, now, zone) : now;
    // By default, the first week of a chart is a whole week.
    Instant from =
        values.containsKey("from")
            ? parseTime("from", values, now, zone)
            : PeriodUnit.WEEK.firstDay(to.minus(DEFAULT_SPAN), zone).atStartOfDay(zone).toInstant();
    if (!from.isBefore(to)) {
      throw new ParameterException("from must be before the end, " + to + "; got " + from);
    }
    PeriodUnit period = chosen.orElse(PeriodUnit.suiting(from, to));
    if (from.atZone(zone).plus(period.length.multipliedBy(MAX_PERIODS)).toInstant().isBefore(to)) {
      throw new ParameterException(
          "period '%s' gives more than %d rows; choose a longer period or a shorter time range"
              .formatted(period, MAX_PERIODS));
    }
    String org = values.containsKey("org") ? values.get("org") : names.onlyOrganisation();
    Map.Entry<String, Long> repo =
        values.containsKey("repo") ? names.repository(org, values.get("repo")) : Map.entry("", 0L);
    String team = values.getOrDefault("team", "");
    if (!team.isEmpty() && !team.equals(NO_TEAM)) {
      KnownNames.validate("team", team, names.teams(org));
    }
    String service = values.getOrDefault("service", "");
    if (!service.isEmpty()) {
      KnownNames.validate("service", service, names.services(org));
    }
    PanelFilter filter =
        new PanelFilter(org, repo.getKey(), repo.getValue(), team, service, from, to, period, zone);
    return values.containsKey("at") ? filter.periodOf(parseTime("at", values, now, zone)) : filter;
  }

  /**
   * Returns the start of the previous period, which ends at {@code from}. It is as long as the
   * range. If the range consists of whole calendar months, it has the same number of months.
   */
  public Instant previousFrom() {
    LocalDate first = PeriodUnit.MONTH.firstDay(from, zone);
    LocalDate end = PeriodUnit.MONTH.firstDay(to, zone);
    boolean isWholeMonths =
        first.atStartOfDay(zone).toInstant().equals(from)
            && end.atStartOfDay(zone).toInstant().equals(to);
    return isWholeMonths
        ? first.minus(first.until(end)).atStartOfDay(zone).toInstant()
        : from.minus(Duration.between(from, to));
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
    LocalDate first = period.firstDay(at, zone);
    Instant start = Collections.max(List.of(from, first.atStartOfDay(zone).toInstant()));
    Instant end =
        Collections.min(List.of(to, first.plus(period.length).atStartOfDay(zone).toInstant()));
    if (!start.isBefore(end)) {
      throw new ParameterException(
          "at is outside the time range; choose a range that includes " + first);
    }
    return new PanelFilter(org, repo, repoId, team, service, start, end, period, zone);
  }

  /** Returns the first day of each period, as internal_periods does. */
  List<LocalDate> periods() {
    LocalDate last = period.firstDay(to.minusMillis(1), zone);
    return period.firstDay(from, zone).datesUntil(last.plusDays(1), period.length).toList();
  }

  /** Returns this filter with a period that is long enough to give at most {@code max} periods. */
  PanelFilter withMaxPeriods(int max) {
    if (period == PeriodUnit.YEAR || periods().size() <= max) {
      return this;
    }
    PeriodUnit longer = period.nextLonger();
    return new PanelFilter(org, repo, repoId, team, service, from, to, longer, zone)
        .withMaxPeriods(max);
  }

  /** Returns whether the last period has not ended. */
  boolean isRunning(Instant now) {
    LocalDate end = period.firstDay(to.minusMillis(1), zone).plus(period.length);
    return now.isBefore(end.atStartOfDay(zone).toInstant());
  }

  private static Instant parseTime(
      String name, Map<String, String> values, Instant now, ZoneId zone) {
    String text = values.get(name);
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

  /** Binds this filter to the parameters of a panel's or an explanation's query. */
  public Sql bind(String query) {
    return Sql.of(query)
        .bind("org", org)
        .bind("repo_id", repoId)
        .bind("team", team)
        .bind("service", service)
        .bind("before", previousFrom())
        .bind("from", from)
        .bind("to", to)
        .bind("period", period.toString())
        .bind("tz", zone.getId());
  }

  /** Returns one line, such as {@code acme, team core, 22 Dec 2025 to 20 Mar 2026 (UTC)}. */
  @Override
  public String toString() {
    String scope =
        org
            + (repo.isEmpty() ? "" : ", " + repo)
            + (team.isEmpty() ? "" : (team.equals(NO_TEAM) ? ", " : ", team ") + team)
            + (service.isEmpty() ? "" : ", service " + service);
    return "%s, %s (%s)".formatted(scope, days(from, to), zone);
  }

  /** Returns the days of the previous period, such as {@code 1 Feb 2026 to 28 Feb 2026}. */
  String previousDays() {
    return days(previousFrom(), from);
  }

  private String days(Instant start, Instant end) {
    return DAY.format(start.atZone(zone)) + " to " + DAY.format(end.minusMillis(1).atZone(zone));
  }
}
