package dev.hookline.sink.clickhouse.internal.check;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.TargetValidationException;
import dev.hookline.sink.clickhouse.internal.block.Shard;
import dev.hookline.sink.clickhouse.internal.block.TableIdentity;
import dev.hookline.sink.clickhouse.internal.client.FailureKind;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome;
import dev.hookline.sink.clickhouse.internal.client.QueryFailedException;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the identity of a shard's table, and validates that all listed replicas have that table.
 * Shards that are listed with commas by mistake do not share their tokens, so a retry would store a
 * block twice. Not thread-safe.
 */
final class IdentityCheck {
  private static final Logger LOG = LoggerFactory.getLogger(IdentityCheck.class);

  private static final String TABLE =
      """
      SELECT any(engine_full) AS definition, toString(any(uuid)) AS table_uuid,
        toInt64(uptime()) * 1000 AS uptime_millis, toUnixTimestamp64Milli(now64(3)) AS now_millis
      FROM system.tables WHERE database = {database:String} AND name = {table:String}""";

  private static final Pattern KEEPER_PATH = Pattern.compile("Replicated\\w*\\('([^']*?)/?'");
  private static final Pattern MACRO = Pattern.compile("\\{([^{}]+)}");
  private static final int MAX_MACROS = 20;
  private static final int NO_ELEMENTS_IN_CONFIG = 139;

  private final ServerConnection server;
  private final TargetTable target;
  private final Set<URI> validated = new LinkedHashSet<>();
  private final String location;
  private final TableIdentity identity;

  /** Reads the identity from the current replica. */
  IdentityCheck(ServerConnection server, TargetTable target, Shard shard)
      throws QueryFailedException, InterruptedException {
    this.server = server;
    this.target = target;
    GenericRecord table = readTable();
    long readAtNanos = System.nanoTime();
    long now = table.getLong("now_millis");
    location = location(table);
    identity =
        new TableIdentity(
            shard,
            TableIdentity.hash(location),
            table.getString("table_uuid"),
            now - table.getLong("uptime_millis"),
            () -> now + Duration.ofNanos(System.nanoTime() - readAtNanos).toMillis());
    validated.add(server.endpoint());
  }

  TableIdentity identity() {
    return identity;
  }

  /** Validates each other replica that responds, and returns to the current one. */
  void validateOtherReplicas() throws TargetValidationException, InterruptedException {
    URI first = server.endpoint();
    for (server.switchReplica(); !server.endpoint().equals(first); server.switchReplica()) {
      try {
        validateCurrentReplica();
      } catch (QueryFailedException e) {
        LOG.warn(
            "{} will be checked before its first insert: {}", server.endpoint(), e.getMessage());
      }
    }
  }

  /** Validates the current replica, unless it has passed before. */
  void validateCurrentReplica()
      throws TargetValidationException, QueryFailedException, InterruptedException {
    if (validated.contains(server.endpoint())) {
      return;
    }
    GenericRecord table = readTable();
    if (table.getString("definition").isEmpty()) {
      // A replica that is being rebuilt must not stop the job.
      throw new QueryFailedException(
          new InsertOutcome.Failed(
              FailureKind.RETRYABLE,
              0,
              new IOException(server.endpoint() + " has no table " + target)));
    }
    String found = location(table);
    if (!found.equals(location)) {
      String problem =
          "endpoint lists %s and %s as replicas, but the first has %s and the second %s: separate shards with semicolons"
              .formatted(validated.iterator().next(), server.endpoint(), location, found);
      throw new TargetValidationException(target.toString(), List.of(problem));
    }
    validated.add(server.endpoint());
  }

  private GenericRecord readTable() throws QueryFailedException, InterruptedException {
    return server
        .query(TABLE, Map.of("database", target.database(), "table", target.table()))
        .get(0);
  }

  /**
   * Says where a table keeps its tokens. The text must not change, because its hash is in the names
   * of block files. {@code system.replicas} has the expanded path too, but needs a grant.
   */
  private String location(GenericRecord table) throws QueryFailedException, InterruptedException {
    Matcher engine = KEEPER_PATH.matcher(table.getString("definition"));
    if (!engine.lookingAt()) {
      return "the table " + table.getString("table_uuid");
    }
    String path = engine.group(1).replace("{uuid}", table.getString("table_uuid"));
    Matcher macro = MACRO.matcher(path);
    for (int i = 0; i < MAX_MACROS && macro.reset(path).find(); i++) {
      path = path.replace(macro.group(), valueOf(macro.group(1)));
    }
    return "the Keeper path " + path;
  }

  /** Returns the macro's name if the server does not define it, as in a Replicated database. */
  private String valueOf(String macro) throws QueryFailedException, InterruptedException {
    try {
      return server
          .query("SELECT getMacro({name:String})", Map.of("name", macro))
          .get(0)
          .getString(1);
    } catch (QueryFailedException e) {
      if (e.code() == NO_ELEMENTS_IN_CONFIG || e.kind() == FailureKind.MISCONFIGURED) {
        return macro;
      }
      throw e;
    }
  }
}
