package dev.hookline.chaos.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.User;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Collects the webhook bodies of a simulated organisation, and fills their text fields with {@link
 * RandomText}.
 */
final class SimulatedBodies {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> NAMES =
      List.of("ada", "barbara", "clara", "donald", "edsger", "abbott", "grace", "hedy");

  /** The fields that get random text, each as a JSON pointer to an object and a field name. */
  private static final List<Map.Entry<String, String>> TEXT_FIELDS =
      List.of(
          Map.entry("/repository", "description"),
          Map.entry("/pull_request", "title"),
          Map.entry("/issue", "title"),
          Map.entry("/issue/fields", "summary"),
          Map.entry("/review", "body"),
          Map.entry("/comment", "body"));

  private final RandomGenerator random;
  private final Map<String, byte[]> latestByType = new HashMap<>();
  private final SimulatedOrganisation organisation =
      new SimulatedOrganisation(
          "chaos", 0, webhook -> latestByType.put(webhook.eventType(), webhook.body()));
  private final List<User> people = NAMES.stream().map(organisation::user).toList();

  /**
   * Two bots, of which the first is recognisable only by its account type and the second only by
   * its name.
   */
  private final List<User> bots =
      List.of(organisation.bot("dependency-watch"), organisation.user("release-notes[bot]"));

  SimulatedBodies(RandomGenerator random) {
    this.random = random;
  }

  SimulatedOrganisation organisation() {
    return organisation;
  }

  User anyPerson() {
    return people.get(random.nextInt(people.size()));
  }

  User anyPersonBut(User excluded) {
    return Stream.generate(this::anyPerson)
        .filter(person -> !person.equals(excluded))
        .findFirst()
        .orElseThrow();
  }

  /** Returns a person, or in one of ten cases a bot. */
  User anyPersonOrBot() {
    return random.nextInt(10) == 0 ? bots.get(random.nextInt(bots.size())) : anyPerson();
  }

  boolean isPerson(User user) {
    return people.contains(user);
  }

  /**
   * Returns the simulator's most recent body of an event type, with random text in its text fields.
   * The delivery id is added as a field, so that no two deliveries have the same body.
   */
  ObjectNode latest(String eventType, String deliveryId) {
    try {
      ObjectNode body = (ObjectNode) JSON.readTree(latestByType.get(eventType));
      for (Map.Entry<String, String> field : TEXT_FIELDS) {
        JsonNode parent = body.at(field.getKey());
        if (parent instanceof ObjectNode object) {
          object.put(field.getValue(), RandomText.any(random));
        }
      }
      return body.put("chaos", deliveryId);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
