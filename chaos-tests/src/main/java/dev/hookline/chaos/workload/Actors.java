package dev.hookline.chaos.workload;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.random.RandomGenerator;

/** The users in generated events: eight people, one with "bot" in the name, and some real bots. */
final class Actors {

  private static final List<String> NAMES =
      List.of("ada", "barbara", "clara", "donald", "edsger", "abbott", "grace", "hedy");

  private static final long FIRST_ID = 8_000_000_000L;

  private Actors() {}

  /** Returns a random person's number, from 0. */
  static int any(RandomGenerator random) {
    return random.nextInt(NAMES.size());
  }

  /** Returns a random person other than the given one. */
  static int other(int person, RandomGenerator random) {
    return (person + 1 + random.nextInt(NAMES.size() - 1)) % NAMES.size();
  }

  static String githubId(int person) {
    return Long.toString(FIRST_ID + person);
  }

  static String jiraId(int person) {
    return "chaos:" + NAMES.get(person);
  }

  static ObjectNode github(int person) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("login", NAMES.get(person))
        .put("id", FIRST_ID + person)
        .put("type", "User")
        .put("site_admin", false);
  }

  /** Returns a bot that is recognisable either by its type or by its name. */
  static ObjectNode githubBot(RandomGenerator random) {
    boolean byType = random.nextBoolean();
    return JsonNodeFactory.instance
        .objectNode()
        .put("login", byType ? "dependency-watch" : "release-notes[bot]")
        .put("id", FIRST_ID + 100 + (byType ? 1 : 2))
        .put("type", byType ? "Bot" : "User");
  }

  static ObjectNode jira(int person) {
    return JsonNodeFactory.instance
        .objectNode()
        .put("accountId", jiraId(person))
        .put("displayName", NAMES.get(person))
        .put("active", true)
        .put("accountType", "atlassian");
  }

  static ObjectNode jiraApp() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("accountId", "chaos:automation")
        .put("displayName", "Automation")
        .put("accountType", "app");
  }
}
