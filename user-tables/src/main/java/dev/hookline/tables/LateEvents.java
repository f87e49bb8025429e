package dev.hookline.tables;

import java.util.List;

/**
 * The objects that a current state leaves out as deleted, although they got an event afterwards.
 *
 * @param types some of the types of their last events
 * @param losingDeletions the opposite case: the number of objects that it still shows, although
 *     their last event is a deletion
 */
public record LateEvents(long objects, List<String> types, long losingDeletions) {

  /** No deleted object got a later event. */
  public static final LateEvents NONE = new LateEvents(0, List.of(), 0);
}
