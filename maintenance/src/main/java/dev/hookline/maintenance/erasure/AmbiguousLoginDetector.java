package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.ApplicationSchema;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides whether a login is also an ordinary word, such as {@code main} or {@code kafka}. Because
 * no word list is complete, it also looks at whether other people use the word in the stored data,
 * for example in a branch name.
 */
final class AmbiguousLoginDetector {

  /** Selects the terms that this installation uses, such as names of repositories and labels. */
  private static final String VOCABULARY =
      """
      SELECT DISTINCT arrayJoin([toString(org), toString(event_type), toString(action)]) FROM normalized_events
      UNION ALL SELECT DISTINCT arrayJoin([default_branch, splitByChar('/', name)[-1]]) FROM repositories
      UNION ALL SELECT DISTINCT toString(environment) FROM deployment_statuses
      UNION ALL SELECT DISTINCT arrayJoin([environment, service]) FROM deployment_reports
      UNION ALL SELECT DISTINCT service FROM service_incidents
      UNION ALL SELECT DISTINCT splitByChar('-', issue_key)[1] FROM issues WHERE source = 'jira'
      UNION ALL SELECT DISTINCT toString(severity) FROM service_alerts
      UNION ALL SELECT DISTINCT arrayJoin(arrayConcat(labels, components, [toString(type), toString(priority), status, resolution])) FROM issues""";

  /**
   * Selects the file paths, workflow names, branch names and titles in which a login occurs, except
   * in the person's own commits and pull requests. The external table named {@code private} holds
   * that login, followed by the person's logins, names and addresses.
   */
  private static final String USES_BY_OTHERS =
      """
      WITH (SELECT strings FROM private) AS names
      SELECT DISTINCT text, is_title FROM (
          SELECT author, arrayJoin(paths) AS text, false AS is_title FROM commits
          UNION ALL SELECT '', workflow, false FROM workflow_runs
          UNION ALL SELECT author, subject, true FROM commits
          UNION ALL SELECT author_login, arrayJoin([title, head_ref]), true FROM pull_requests
          UNION ALL SELECT '', title, true FROM issues
          UNION ALL SELECT '', title, true FROM service_incidents
          UNION ALL SELECT '', title, true FROM service_alerts
          UNION ALL SELECT '', title, true FROM incident_reports)
      WHERE positionCaseInsensitive(text, names[1]) > 0
          AND NOT has(arrayPopFront(names), lowerUTF8(author))""";

  private static final int MIN_NAME_CHARS = 3;

  private record Use(String text, boolean isTitle) {}

  private final ClickHouseClient clickHouse;
  private final PayloadSearch payloads;
  private final Set<String> person;
  private final Set<String> words = new HashSet<>();

  /**
   * Loads the built-in word list, and the terms that this installation uses.
   *
   * @param person the person's logins, names and addresses, normalized
   */
  AmbiguousLoginDetector(ClickHouseClient clickHouse, PayloadSearch payloads, Set<String> person) {
    this.payloads = payloads;
    this.clickHouse = clickHouse;
    this.person = person;
    try (InputStream list =
        Objects.requireNonNull(AmbiguousLoginDetector.class.getResourceAsStream("words.txt"))) {
      words.addAll(List.of(new String(list.readAllBytes(), UTF_8).split("\\s+", -1)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    readWords(VOCABULARY);
    ApplicationSchema.INSTALLED.ifPresent(schema -> readWords(schema.vocabularyQuery()));
  }

  private void readWords(String query) {
    clickHouse.forEach(Sql.of(query), String.class, word -> words.add(Term.normalize(word)));
  }

  /** Returns whether a normalized login can also mean something other than the person. */
  boolean isAmbiguous(String login) {
    return words.contains(login)
        || login.matches("\\p{ASCII}{1,2}|\\d+")
        || (login.matches("[a-z0-9-]+") && (isUsedByOthers(login) || isUsedInPayloads(login)));
  }

  /**
   * Returns whether other people used the login as a plain word in a path, branch or title, rather
   * than as a reference to the person, such as a mention.
   */
  private boolean isUsedByOthers(String login) {
    Scrubber asWord = Scrubber.forPreview(List.of(new Term(login, true, "")));
    // The scrubbers get lower-case text, because they would take the "Kafka Streams" in "Upgrade
    // Kafka Streams" for somebody's full name and skip it.
    Scrubber everywhere = Scrubber.forPreview(List.of(new Term(login, false, "")));
    boolean titlesMeanThePerson = isDerivedFromName(login);
    List<String> uses = new ArrayList<>();
    ClickHouseClient withNames =
        clickHouse.withPrivate(Stream.concat(Stream.of(login), person.stream()).toList());
    withNames.forEach(
        Sql.of(USES_BY_OTHERS),
        Use.class,
        use -> {
          String text = Term.lower(use.text());
          if (uses.isEmpty()
              && !(use.isTitle() && titlesMeanThePerson)
              && !asWord
                  .scrub(text, FieldRole.TEXT)
                  .equals(everywhere.scrub(text, FieldRole.TEXT))) {
            uses.add(text);
          }
        });
    return !uses.isEmpty();
  }

  /** Returns whether the fields of a payload use the login for somebody or something else. */
  private boolean isUsedInPayloads(String login) {
    OtherMeaningSearch meanings = new OtherMeaningSearch(login, isDerivedFromName(login), person);
    payloads.read(List.of(login), meanings::search);
    return meanings.isFound();
  }

  /**
   * Returns whether the login is the person's first name, or their surname with something added.
   * That is true of {@code barbara} and {@code bliskov} for Barbara Liskov, but not of {@code
   * kafka} for Franz Kafka.
   */
  private boolean isDerivedFromName(String login) {
    for (String name : person) {
      String[] parts = name.split(" ", -1);
      String surname = parts[parts.length - 1];
      if (parts.length > 1
          && !login.equals(surname)
          && (login.equals(parts[0])
              || (surname.length() >= MIN_NAME_CHARS && login.contains(surname)))) {
        return true;
      }
    }
    return false;
  }
}
