package dev.hookline.facts.catalog;

import static dev.hookline.facts.catalog.WorkingHours.DAY_SECONDS;

import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The working hours of an organisation and its teams, from the catalog's {@code working_hours}.
 *
 * @param teams the teams that have hours of their own, by name
 */
public record WorkSchedule(WorkingHours organisation, Map<String, WorkingHours> teams) {

  /** The names of the weekdays in a catalog, starting with Monday. */
  public static final List<String> DAYS = List.of("mon", "tue", "wed", "thu", "fri", "sat", "sun");

  private static final Pattern TIME = Pattern.compile("([01]?\\d|2[0-3]|24(?=:00)):([0-5]\\d)");

  /**
   * Returns the hours of the first team that has its own working hours, or else the organisation's
   * hours.
   */
  public WorkingHours hoursOf(List<String> teamNames) {
    return teamNames.stream()
        .filter(teams::containsKey)
        .findFirst()
        .map(teams::get)
        .orElse(organisation);
  }

  /**
   * Reads the catalog's {@code working_hours} section. A team inherits from the organisation each
   * key that it does not set, but {@code from} and {@code to} can only be set together.
   */
  static WorkSchedule read(Section section, ZoneId timezone) {
    section.allow("days", "from", "to", "timezone", "teams");
    WorkingHours organisation = hours(section, WorkingHours.weekdays(timezone));
    Section teamSections = section.section("teams");
    Map<String, WorkingHours> teams = new HashMap<>();
    for (String name : teamSections.values().keySet()) {
      Section team = teamSections.section(name).allow("days", "from", "to", "timezone");
      teams.put(name, hours(team, organisation));
    }
    return new WorkSchedule(organisation, Map.copyOf(teams));
  }

  private static WorkingHours hours(Section section, WorkingHours inherited) {
    long start = inherited.workStartSeconds();
    long length = inherited.workDaySeconds();
    if (section.has("from") || section.has("to")) {
      start = time(section, "from", "09:00") % DAY_SECONDS;
      long end = time(section, "to", "17:00");
      if (end == start) {
        throw section.error(
            "to", "must differ from 'from'; for the whole day, write 00:00 to 24:00");
      }
      length = end > start ? end - start : end + DAY_SECONDS - start;
    }
    return new WorkingHours(
        CatalogReader.timezone(section, inherited.workTimezone()).getId(),
        section.has("days") ? days(section) : inherited.workDays(),
        start,
        length);
  }

  private static long time(Section section, String key, String example) {
    String text = section.required(key, "a time, such as \"" + example + "\"");
    Matcher time = TIME.matcher(text);
    if (!time.matches()) {
      throw section.error(
          key, "must be 00:00 to 24:00, such as \"%s\"; got '%s'".formatted(example, text));
    }
    return Long.parseLong(time.group(1)) * 3600 + Long.parseLong(time.group(2)) * 60;
  }

  private static long days(Section section) {
    List<String> names = section.lowerCase("days");
    if (names.isEmpty() || !DAYS.containsAll(names)) {
      throw section.error("days", "must list one or more of %s; got %s".formatted(DAYS, names));
    }
    return names.stream().distinct().mapToLong(name -> 1L << DAYS.indexOf(name)).sum();
  }
}
