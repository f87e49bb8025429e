package dev.hookline.tables;

import java.util.List;

/**
 * Where a typed table has a NULL although the sender may have sent a value.
 *
 * @param unfitColumns the names of the columns whose type did not fit some value
 * @param hasUnreadablePayloads whether some row's payload could not be read, or not completely
 */
public record MissingValues(List<String> unfitColumns, boolean hasUnreadablePayloads) {
  /** No value is known to be missing. */
  public static final MissingValues NONE = new MissingValues(List.of(), false);
}
