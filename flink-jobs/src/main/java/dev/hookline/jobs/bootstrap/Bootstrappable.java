package dev.hookline.jobs.bootstrap;

import java.util.function.Predicate;
import org.apache.flink.streaming.api.TimerService;

/** A keyed function whose state can be filled before its first record. */
public interface Bootstrappable<K> {
  /**
   * Fills the state of this subtask's keys.
   *
   * @param selectKey returns whether the subtask owns a key; if so, it also makes the key current
   */
  void bootstrap(StoredState stored, Predicate<K> selectKey, TimerService timers) throws Exception;
}
