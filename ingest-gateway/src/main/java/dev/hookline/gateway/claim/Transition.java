package dev.hookline.gateway.claim;

/** The result of completing or releasing a claim. */
public enum Transition {
  /** The claim was completed or released. */
  APPLIED,
  /** The attempt does not own the claim, so it was not released. */
  NOT_OWNER,
  /** The store is unavailable. A pending claim expires by itself. */
  UNAVAILABLE
}
