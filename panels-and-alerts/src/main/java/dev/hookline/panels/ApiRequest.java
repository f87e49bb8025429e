package dev.hookline.panels;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.Map;

/**
 * A request to an API endpoint that has passed the access check, with its query parameters, its
 * permission to see personal data, and the clients that the endpoint reads from.
 *
 * @param clickhouse a read-only client
 * @param configured lists the sources for which the gateway has a secret
 * @param people whether the response may contain logins and payloads
 */
public record ApiRequest(
    ClickHouseClient clickhouse,
    ConfiguredSourceReader configured,
    PeopleVisibility people,
    Map<String, String> parameters) {

  /** Returns a query parameter, or an empty string if it is absent. */
  public String optional(String name) {
    return parameters.getOrDefault(name, "");
  }

  /** Returns a query parameter, or throws a {@link ParameterException} if it is absent or empty. */
  public String required(String name) {
    if (optional(name).isEmpty()) {
      throw new ParameterException(name + " is missing; add it to the address");
    }
    return optional(name);
  }

  /**
   * Looks up the {@code name} query parameter in the map, and throws a {@link ParameterException}
   * if it is missing or unknown.
   */
  public <T> T named(Map<String, T> known) {
    return known.get(ParameterException.requireKnown("name", required("name"), known.keySet()));
  }

  /**
   * Returns the {@code org} query parameter, which may be omitted if there is only one
   * organisation.
   */
  public String org() {
    return optional("org").isEmpty() ? new OrganisationReader(clickhouse).only() : optional("org");
  }
}
