package dev.hookline.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.zip.CRC32;

/**
 * The addition or removal of a part of an issue or pull request, such as a label. No version can
 * order a removal among the other events of its second, so the views apply these rows to the state
 * that has won.
 *
 * @param objectType {@code issue} or {@code pull_request}
 * @param at the object's time of modification
 * @param part {@code label}, {@code assignee}, {@code type} or {@code milestone}
 * @param valueHash CRC-32 of the label or the account's id, because the issue may become
 *     confidential
 * @param result the added label, or the assignee after the change; may be empty
 */
public record PartChange(
    Origin origin,
    String objectType,
    long objectId,
    Instant at,
    String part,
    long valueHash,
    boolean removed,
    String result)
    implements ModelObject {

  public PartChange {
    objectType = Limits.text(objectType);
    part = Limits.text(part);
    result = Limits.text(result);
  }

  /** The issue or pull request that an event has changed. */
  public record Target(Origin origin, String type, long id, Instant at) {

    public PartChange added(String part, String value, String result) {
      return new PartChange(origin, type, id, at, part, hash(value), false, result);
    }

    public PartChange removed(String part, String value, String result) {
      return new PartChange(origin, type, id, at, part, hash(value), true, result);
    }

    private static long hash(String value) {
      CRC32 hash = new CRC32();
      hash.update(Limits.text(value).getBytes(UTF_8));
      return hash.getValue();
    }
  }
}
