package dev.hookline.tables;

import java.util.List;

/**
 * Where a typed table has a NULL although the sender may have sent a value.
 *
 * @param unfitColumns the names of the columns whose type did not fit some value
 * @param hasUnreadablePayloads whether some row's payload could not be read, or not completely
 * @param hasLostValues whether one of those payloads was not deleted on purpose, by the retention
 *     or an erasure
 */
public record MissingValues(
    List<String> unfitColumns, boolean hasUnreadablePayloads, boolean hasLostValues) {
  /** No value is known to be missing. */
  public static final MissingValues NONE = new MissingValues(List.of(), false, false);
}
