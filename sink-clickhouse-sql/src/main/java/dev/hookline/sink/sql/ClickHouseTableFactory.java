package dev.hookline.sink.sql;

import dev.hookline.sink.clickhouse.TargetValidationException;
import java.io.IOException;
import java.time.Clock;
import java.util.Set;
import org.apache.flink.configuration.ConfigOption;
import org.apache.flink.table.api.ValidationException;
import org.apache.flink.table.connector.sink.DynamicTableSink;
import org.apache.flink.table.connector.source.DynamicTableSource;
import org.apache.flink.table.factories.DynamicTableSinkFactory;
import org.apache.flink.table.factories.DynamicTableSourceFactory;
import org.apache.flink.table.factories.FactoryUtil;

/**
 * The factory of the {@code hookline-clickhouse} connector. It validates the ClickHouse table while
 * Flink plans an INSERT, so that a mistake fails the statement instead of starting a job that
 * restarts forever.
 */
public final class ClickHouseTableFactory
    implements DynamicTableSinkFactory, DynamicTableSourceFactory {
  @Override
  public String factoryIdentifier() {
    return "hookline-clickhouse";
  }

  @Override
  public Set<ConfigOption<?>> requiredOptions() {
    return Set.of(ConnectorOptions.URL, ConnectorOptions.TABLE);
  }

  @Override
  public Set<ConfigOption<?>> optionalOptions() {
    return ConnectorOptions.OPTIONAL;
  }

  @Override
  public DynamicTableSource createDynamicTableSource(Context context) {
    throw new ValidationException(
        "this connector only writes: query the table with a ClickHouse client");
  }

  @Override
  public DynamicTableSink createDynamicTableSink(Context context) {
    FactoryUtil.TableFactoryHelper helper = FactoryUtil.createTableFactoryHelper(this, context);
    helper.validate();
    ConnectorOptions options = new ConnectorOptions(helper.getOptions());
    DeclaredTable declared = DeclaredTable.of(context.getCatalogTable().getResolvedSchema());
    try {
      StoredTable stored =
          StoredTable.read(options.connections(), options.target(declared.suggestedSchema()));
      TableMapping mapping =
          new TableMapping(
              declared,
              stored,
              helper.getOptions().getOptional(ConnectorOptions.PARTITION_COLUMN),
              helper.getOptions().get(ConnectorOptions.RESET_COLUMNS));
      mapping.validate();
      mapping.omittedColumns().validatePlan(context.getConfiguration());
      mapping.sink(options.builder()).validateTarget();
      return new ClickHouseTableSink(options, mapping, Clock.systemUTC());
    } catch (TargetValidationException e) {
      throw new ValidationException(e.getMessage(), e);
    } catch (IOException e) {
      // Omit the cause, because Flink's SQL client would show it instead of this message.
      throw new ValidationException(
          "the table's definition cannot be read from %s: %s. Check 'url', 'username', 'password' and 'database-name'"
              .formatted(helper.getOptions().get(ConnectorOptions.URL), e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ValidationException("the validation of the table was interrupted", e);
    }
  }
}
