package dev.hookline.provider;

/**
 * The account that caused an event.
 *
 * @param id the provider's stable id: GitHub's numeric id, or Jira's accountId, key or name; may be
 *     empty
 * @param login the display name, which can change; may be empty
 */
public record Actor(String id, String login, ActorKind kind) {
  /** The actor of an event that names no account. */
  public static final Actor NONE = new Actor("", "", ActorKind.NONE);

  /** A deleted user without id and name. */
  public static final Actor GHOST = new Actor("", "", ActorKind.GHOST);

  /**
   * Returns whether the actor is a human with an id. Only such actors are credited by name in the
   * hourly activity counts.
   */
  public boolean isPerson() {
    return kind == ActorKind.HUMAN && !id.isEmpty();
  }
}
