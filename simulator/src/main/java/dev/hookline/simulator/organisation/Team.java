package dev.hookline.simulator.organisation;

import java.time.Instant;

/** A simulated GitHub team. Its webhooks contain no timestamp. */
public final class Team {

  private final SimulatedOrganisation organisation;
  private final long id;
  private final String slug;

  Team(SimulatedOrganisation organisation, String slug) {
    this.organisation = organisation;
    this.id = organisation.nextId();
    this.slug = slug;
  }

  public void add(User member, Instant at) {
    membership("added", member, at);
  }

  public void remove(User member, Instant at) {
    membership("removed", member, at);
  }

  /** Deletes the team. As at GitHub, no membership webhooks are sent for its members. */
  public void delete(Instant at) {
    send("team", at, Json.of("action", "deleted"));
  }

  private void membership(String action, User member, Instant at) {
    send("membership", at, Json.of("action", action, "scope", "team", "member", member.json()));
  }

  private void send(String eventType, Instant at, Json body) {
    body.put("team", Json.of("name", slug, "id", id, "slug", slug, "privacy", "closed"))
        .put("organization", organisation.json, "sender", organisation.owner.json());
    organisation.send("github", eventType, at, body);
  }
}
