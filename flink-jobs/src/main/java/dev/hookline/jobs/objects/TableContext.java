package dev.hookline.jobs.objects;

import java.util.OptionalLong;
import org.apache.flink.api.common.JobInfo;
import org.apache.flink.api.common.TaskInfo;
import org.apache.flink.api.common.operators.MailboxExecutor;
import org.apache.flink.api.common.operators.ProcessingTimeService;
import org.apache.flink.api.common.serialization.SerializationSchema;
import org.apache.flink.api.common.typeutils.TypeSerializer;
import org.apache.flink.api.connector.sink2.WriterInitContext;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.Gauge;
import org.apache.flink.metrics.MetricGroup;
import org.apache.flink.metrics.groups.OperatorIOMetricGroup;
import org.apache.flink.metrics.groups.SinkWriterMetricGroup;
import org.apache.flink.runtime.metrics.MetricNames;
import org.apache.flink.runtime.metrics.groups.ProxyMetricGroup;
import org.apache.flink.util.UserCodeClassLoader;

/**
 * Wraps the operator's context for the writer of one table, and adds a {@code table} label to that
 * writer's metrics.
 */
final class TableContext implements WriterInitContext {
  private final WriterInitContext operator;
  private final Metrics metrics;

  TableContext(WriterInitContext operator, String table) {
    this.operator = operator;
    SinkWriterMetricGroup operatorMetrics = operator.metricGroup();
    this.metrics =
        new Metrics(operatorMetrics.addGroup("table", table), operatorMetrics.getIOMetricGroup());
  }

  @Override
  public SinkWriterMetricGroup metricGroup() {
    return metrics;
  }

  @Override
  public ProcessingTimeService getProcessingTimeService() {
    return operator.getProcessingTimeService();
  }

  @Override
  public UserCodeClassLoader getUserCodeClassLoader() {
    return operator.getUserCodeClassLoader();
  }

  @Override
  public MailboxExecutor getMailboxExecutor() {
    return operator.getMailboxExecutor();
  }

  @Override
  public SerializationSchema.InitializationContext asSerializationSchemaInitializationContext() {
    return operator.asSerializationSchemaInitializationContext();
  }

  @Override
  public boolean isObjectReuseEnabled() {
    return operator.isObjectReuseEnabled();
  }

  @Override
  public <I> TypeSerializer<I> createInputSerializer() {
    throw new UnsupportedOperationException("the operator's input is events, not objects");
  }

  @Override
  public OptionalLong getRestoredCheckpointId() {
    return operator.getRestoredCheckpointId();
  }

  @Override
  public JobInfo getJobInfo() {
    return operator.getJobInfo();
  }

  @Override
  public TaskInfo getTaskInfo() {
    return operator.getTaskInfo();
  }

  private static final class Metrics extends ProxyMetricGroup<MetricGroup>
      implements SinkWriterMetricGroup {
    private final OperatorIOMetricGroup io;
    private final Counter records = counter(MetricNames.NUM_RECORDS_SEND);
    private final Counter bytes = counter(MetricNames.NUM_BYTES_SEND);
    private final Counter errors = counter(MetricNames.NUM_RECORDS_SEND_ERRORS);

    Metrics(MetricGroup table, OperatorIOMetricGroup io) {
      super(table);
      this.io = io;
    }

    @Override
    public OperatorIOMetricGroup getIOMetricGroup() {
      return io;
    }

    @Override
    public Counter getNumRecordsSendCounter() {
      return records;
    }

    @Override
    public Counter getNumBytesSendCounter() {
      return bytes;
    }

    @Override
    public Counter getNumRecordsSendErrorsCounter() {
      return errors;
    }

    @Override
    public Counter getNumRecordsOutErrorsCounter() {
      return errors;
    }

    @Override
    public void setCurrentSendTimeGauge(Gauge<Long> gauge) {
      gauge(MetricNames.CURRENT_SEND_TIME, gauge);
    }
  }
}
