package dev.hookline.sink.sql;

import java.io.Serializable;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.factories.DynamicTableSinkFactory;

/** The connector with a clock that a test can set back while the job runs. */
public final class ShiftedClockFactory implements DynamicTableSinkFactory {
  static final AtomicReference<Duration> SHIFT = new AtomicReference<>(Duration.ZERO);
  static final AtomicReference<Instant> LAST_READING = new AtomicReference<>();

  private final ClickHouseTableFactory connector = new ClickHouseTableFactory();

  @Override
  public String factoryIdentifier() {
    return "shifted-clock";
  }

  @Override
  public Set<ConfigOption<?>> requiredOptions() {
    return connector.requiredOptions();
  }

  @Override
  public Set<ConfigOption<?>> optionalOptions() {
    return connector.optionalOptions();
  }

  @Override
  public DynamicTableSink createDynamicTableSink(Context context) {
    ClickHouseTableSink sink = (ClickHouseTableSink) connector.createDynamicTableSink(context);
    return new ClickHouseTableSink(sink.options(), sink.mapping(), new ShiftedClock(sink.clock()));
  }

  private static final class ShiftedClock extends Clock implements Serializable {
    private static final long serialVersionUID = 1L;

    @SuppressWarnings("serial") // Java's clocks are serializable
    private final Clock base;

    ShiftedClock(Clock base) {
      this.base = base;
    }

    @Override
    public Instant instant() {
      Instant now = base.instant().plus(SHIFT.get());
      LAST_READING.set(now);
      return now;
    }

    @Override
    public ZoneId getZone() {
      return base.getZone();
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return new ShiftedClock(base.withZone(zone));
    }
  }
}
