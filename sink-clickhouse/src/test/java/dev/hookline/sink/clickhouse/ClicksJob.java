package dev.hookline.sink.clickhouse;

import static java.time.ZoneOffset.UTC;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.datastream.SingleOutputStreamOperator;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.util.OutputTag;
import org.jspecify.annotations.Nullable;

/** The examples of docs/guides/sink.md, which shows the lines between the markers. */
final class ClicksJob {
  static final OutputTag<InvalidRow<Click>> INVALID = new OutputTag<>("invalid") {};

  private ClicksJob() {}

  public record Click(String id, Instant at) {}

  static void write(
      StreamExecutionEnvironment env,
      DataStream<Click> clicks,
      String url,
      String user,
      String password) {
    // begin of job
    env.enableCheckpointing(1000);
    ClickHouseSink<Click> sink =
        ClickHouseSink.<Click>builder()
            .endpoint(url)
            .user(user)
            .password(password)
            .database("shop")
            .table("clicks")
            .mapping(RecordMapping.of(Click.class))
            .partitionedBy("toYYYYMM(at)", click -> YearMonth.from(click.at().atZone(UTC)))
            .deliveryMode(DeliveryMode.EXACTLY_ONCE)
            .build();
    clicks.sinkTo(sink).uid("clicks");
    // end of job
  }

  static RecordMapping<?> mapOrders() {
    // begin of record
    record Customer(String customerId, @Nullable String country) {}
    record Order(long id, Customer customer, BigDecimal total, List<String> tags) {}
    RecordMapping<Order> mapping =
        RecordMapping.of(Order.class)
            .withType(long.class, "UInt64")
            .withColumnType("total", "Decimal(18, 2)");
    // end of record
    return mapping;
  }

  static DataStream<InvalidRow<Click>> writeValidRows(
      DataStream<Click> clicks, ClickHouseSinkBuilder<Click> builder) {
    // begin of invalid
    ClickHouseSink<Click> sink = builder.invalidRowOutput(INVALID).build();
    SingleOutputStreamOperator<Click> valid = clicks.process(sink.validation());
    valid.sinkTo(sink).uid("clicks");
    DataStream<InvalidRow<Click>> invalid = valid.getSideOutput(INVALID);
    // end of invalid
    return invalid;
  }
}
