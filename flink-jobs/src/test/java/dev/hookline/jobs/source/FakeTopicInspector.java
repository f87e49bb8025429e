package dev.hookline.jobs.source;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A fake whose topic state a test sets. The state is static, because Flink serializes the factory.
 */
public final class FakeTopicInspector implements TopicInspector {
  private static final AtomicReference<TopicState> STATE = new AtomicReference<>();
  private static final AtomicReference<TopicState> CONFIRMED = new AtomicReference<>();

  public static Factory returning(TopicState topicState) {
    set(topicState);
    return FakeTopicInspector::new;
  }

  static void set(TopicState topicState) {
    STATE.set(topicState);
    CONFIRMED.set(topicState);
  }

  /** Makes the state of the last {@link #set} that of a deposed leader. */
  static void setConfirmed(TopicState topicState) {
    CONFIRMED.set(topicState);
  }

  @Override
  public TopicState describe(Duration timeout) {
    return STATE.get();
  }

  @Override
  public TopicState describeThroughReplicas(Duration timeout) {
    return CONFIRMED.get();
  }

  @Override
  public TopicState describeId(Duration timeout) {
    TopicState state = STATE.get();
    return state instanceof Present present ? new Present(present.id(), Map.of(), null) : state;
  }

  @Override
  public void close() {}
}
