package dev.hookline.provider;

/** The kind of account that caused an event. */
public enum ActorKind {
  /** A person, or any account that is not marked as a bot or deleted. */
  HUMAN("human"),
  /** An app or automation, detected by its account type or a login that ends in {@code [bot]}. */
  BOT("bot"),
  /** A deleted user: the payload has null or the provider's placeholder account. */
  GHOST("ghost"),
  /** The event names no account. */
  NONE("none");

  private final String wireName;

  ActorKind(String wireName) {
    this.wireName = wireName;
  }

  /** Returns the value for the {@code actor_kind} column of {@code normalized_events}. */
  public String wireName() {
    return wireName;
  }
}
