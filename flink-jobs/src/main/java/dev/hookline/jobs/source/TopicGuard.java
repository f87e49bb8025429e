package dev.hookline.jobs.source;

import dev.hookline.contract.Headers;
import dev.hookline.contract.RecordLoss;
import dev.hookline.jobs.source.TopicInspector.OffsetRange;
import dev.hookline.jobs.source.TopicInspector.Present;
import dev.hookline.jobs.source.TopicInspector.TopicState;
import dev.hookline.jobs.source.TopicInspector.Unknown;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.flink.api.common.state.ListState;
import org.apache.flink.api.common.state.ListStateDescriptor;
import org.apache.flink.api.common.typeinfo.TypeHint;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.runtime.state.StateInitializationContext;
import org.apache.flink.runtime.state.StateSnapshotContext;
import org.apache.flink.streaming.api.operators.AbstractStreamOperator;
import org.apache.flink.streaming.api.operators.OneInputStreamOperator;
import org.apache.flink.streaming.runtime.streamrecord.StreamRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Forwards the source's records except for {@linkplain Headers#FILLER fillers}, and fails the job
 * if the topic no longer matches the job's state. The state consists of the topic's id and the next
 * offset of each partition.
 *
 * <ul>
 *   <li>On startup, the guard compares its state with the live topic. It fails the job if the topic
 *       was recreated, if retention has deleted the next offset, or if the next offset lies beyond
 *       the end of the log as confirmed by the replicas. The check runs before the task's source
 *       reads anything, because Flink opens chained operators in reverse order.
 *   <li>At every checkpoint, it compares the id again, so that a completed checkpoint contains no
 *       records from a topic that was recreated in the meantime. If the broker does not respond,
 *       the check is skipped and the job continues.
 * </ul>
 *
 * <p>Checkpoint barriers pass through this operator, so its offsets match the source's offsets in
 * the same checkpoint. They are kept in union state: every subtask restores the offsets of all
 * partitions and writes back all that it knows, so the highest offset of a partition is the current
 * one.
 *
 * <p>This is an operator rather than a process function in order to save memory. A process
 * function's collector would keep the last record until the next one arrives, and only an operator
 * can clear the source's reference to the record.
 */
public final class TopicGuard extends AbstractStreamOperator<KafkaRecord>
    implements OneInputStreamOperator<KafkaRecord, KafkaRecord> {
  private static final long serialVersionUID = 1L;

  /** Timeout of the broker request on startup. */
  static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(10);

  /** Timeout of the broker request during a checkpoint. */
  static final Duration CHECKPOINT_TIMEOUT = Duration.ofSeconds(2);

  private static final Logger LOG = LoggerFactory.getLogger(TopicGuard.class);

  private static final ListStateDescriptor<String> TOPIC_ID =
      new ListStateDescriptor<>("topic-id", Types.STRING);
  private static final ListStateDescriptor<Tuple2<Integer, Long>> NEXT_OFFSETS =
      new ListStateDescriptor<>(
          "next-offsets", TypeInformation.of(new TypeHint<Tuple2<Integer, Long>>() {}));

  private final TopicInspector.Factory factory;
  private final String topic;

  private transient TopicInspector inspector;
  private transient ListState<String> topicIdState;
  private transient ListState<Tuple2<Integer, Long>> offsetState;
  private transient String topicId;
  private transient Map<Integer, Long> nextOffsets;

  /**
   * Creates the guard of a topic.
   *
   * @param topic its name, for messages
   */
  public TopicGuard(TopicInspector.Factory factory, String topic) {
    this.factory = factory;
    this.topic = topic;
  }

  @Override
  public void initializeState(StateInitializationContext context) throws Exception {
    super.initializeState(context);
    topicIdState = context.getOperatorStateStore().getUnionListState(TOPIC_ID);
    offsetState = context.getOperatorStateStore().getUnionListState(NEXT_OFFSETS);
    nextOffsets = new TreeMap<>();
    for (String id : topicIdState.get()) {
      topicId = id;
    }
    for (Tuple2<Integer, Long> next : offsetState.get()) {
      nextOffsets.merge(next.f0, next.f1, Math::max);
    }
  }

  @Override
  public void open() throws Exception {
    super.open();
    inspector = factory.open();
    Present live = requireTopic(inspector, topic);
    if (topicId == null) {
      topicId = live.id();
      LOG.info("reading topic {} with id {} from its beginning", topic, topicId);
    }
    checkId(live.id());
    Present confirmed = hasReadBeyond(live) ? confirmEnds() : live;
    nextOffsets.forEach((partition, next) -> checkOffset(partition, next, confirmed));
  }

  private boolean hasReadBeyond(Present live) {
    return nextOffsets.entrySet().stream()
        .anyMatch(
            next -> {
              OffsetRange range = live.partitions().get(next.getKey());
              return range == null || next.getValue() > range.end();
            });
  }

  private Present confirmEnds() {
    return require(inspector.describeThroughReplicas(STARTUP_TIMEOUT), topic);
  }

  /** Describes the topic on startup. Throws if it is missing, or the broker does not respond. */
  public static Present requireTopic(TopicInspector inspector, String topic) {
    return require(inspector.describe(STARTUP_TIMEOUT), topic);
  }

  private static Present require(TopicState state, String topic) {
    if (state instanceof Unknown unknown) {
      throw new TopicValidationException("cannot describe topic " + topic + ": " + unknown.cause());
    }
    if (!(state instanceof Present live)) {
      throw new TopicValidationException(
          "topic " + topic + " does not exist; create it with 'hookline migrate'");
    }
    return live;
  }

  @Override
  public void processElement(StreamRecord<KafkaRecord> element) {
    KafkaRecord record = element.getValue();
    nextOffsets.put(record.partition(), record.offset() + 1);
    if (!record.wire().headers().containsKey(Headers.FILLER)) {
      output.collect(element.replace(record.inTopic(topicId)));
    }
    // The source keeps this object until the partition's next record arrives, so large records
    // could fill a small heap. Clearing it is safe, because all chained operators have processed
    // the record by now.
    element.replace(null);
  }

  @Override
  public void snapshotState(StateSnapshotContext context) throws Exception {
    super.snapshotState(context);
    TopicState state = inspector.describeId(CHECKPOINT_TIMEOUT);
    if (state instanceof Present live) {
      checkId(live.id());
    } else if (state instanceof Unknown unknown) {
      LOG.warn("topic {} was not checked in this checkpoint: {}", topic, unknown.cause());
    } else {
      throw new TopicValidationException(
          "topic " + topic + " was deleted while the job was running");
    }
    topicIdState.update(List.of(topicId));
    List<Tuple2<Integer, Long>> entries = new ArrayList<>();
    nextOffsets.forEach((partition, next) -> entries.add(Tuple2.of(partition, next)));
    offsetState.update(entries);
  }

  @Override
  public void close() throws Exception {
    if (inspector != null) {
      inspector.close();
    }
    super.close();
  }

  private void checkId(String liveId) {
    if (!liveId.equals(topicId)) {
      throw new RecordsLostException(
          RecordLoss.READ_RECORDS_LOST,
          ("topic %s was recreated: the job's state belongs to id %s, the broker has id %s. The"
                  + " job has stopped reading. If kafka.prefix has changed, set the previous"
                  + " prefix. Otherwise, run 'hookline recover' to read the new topic")
              .formatted(topic, topicId, liveId));
    }
  }

  private void checkOffset(int partition, long next, Present live) {
    OffsetRange range = live.partitions().get(partition);
    String topicPartition = topic + "/" + partition;
    if (range == null) {
      throw new RecordsLostException(
          RecordLoss.READ_RECORDS_LOST,
          "partition %s no longer exists; its next offset was %d. The job has stopped reading"
              .formatted(topicPartition, next));
    }
    if (next < range.beginning()) {
      throw new RecordsLostException(
          RecordLoss.UNREAD_RECORDS_DELETED,
          ("the next offset of %s is %d, but the log begins at %d: %d records were deleted"
                  + " unread. The job has stopped reading. Run 'hookline recover' to read the"
                  + " remaining records")
              .formatted(topicPartition, next, range.beginning(), range.beginning() - next));
    }
    if (next > range.end()) {
      throw new RecordsLostException(
          RecordLoss.READ_RECORDS_LOST,
          ("the next offset of %s is %d, but the log ends at %d: records that the job has read"
                  + " were lost. The job has stopped reading. Run 'hookline recover', and keep"
                  + " the topic: it holds the events that were accepted since")
              .formatted(topicPartition, next, range.end()));
    }
  }
}
