package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.MutationRunner;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.ContentHash;
import dev.hookline.provider.Providers;
import dev.hookline.tables.UserTables;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Counts and removes the senders' credentials in the payloads that were stored before the gateway
 * knew them. Only the user starts a removal. It can be killed at any point, and run again.
 */
public final class CredentialRemoval {

  /** After this time, the count of an upgrade starts no further partition. */
  private static final Duration MAX_UPGRADE_COUNT = Duration.ofMinutes(1);

  private static final String LIST =
      ContentHash.of(Providers.credentials().toString().getBytes(UTF_8));

  private static final String READ =
      """
      SELECT payloads, is_partial FROM credential_checks FINAL
      WHERE list = {list:String} AND is_request = {is_request:Bool}""";

  private static final String STORE =
      """
      INSERT INTO credential_checks (list, is_request, payloads, is_partial)
      SELECT {list:String}, {is_request:Bool}, {payloads:UInt64}, {is_partial:Bool}""";

  private record Count(long payloads, boolean isPartial) {
    static final Count NONE = new Count(0, false);

    Optional<String> warning() {
      String found =
          isPartial
              ? "the search for stored credentials has run out of time after finding %s"
              : "a sender's credential, or the value of a CI variable, is in %s";
      return equals(NONE)
          ? Optional.empty()
          : Optional.of(
              "warning: %s. New events are stored without them; to remove the stored ones, run 'hookline remove-credentials' (docs/reference/sources.md#credentials)"
                  .formatted(found.formatted(Numbers.count(payloads, "stored payload"))));
    }
  }

  private final ClickHouseClient writer;

  public CredentialRemoval(ClickHouseClient writer) {
    this.writer = writer.withTimeout(MutationRunner.TIMEOUT);
  }

  /**
   * Returns a line for the user if payloads have credentials. It reads the payloads only if they
   * have never been counted with this release's list.
   */
  public Optional<String> warning() {
    return read(/* isRequest= */ false)
        .orElseGet(() -> count(MAX_UPGRADE_COUNT, step -> {}))
        .warning();
  }

  /** Reads the payloads, and returns how many have a credential. */
  public long count(Consumer<String> progress) {
    return count(Duration.ofDays(365), progress).payloads();
  }

  private Count count(Duration limit, Consumer<String> progress) {
    long start = System.nanoTime();
    long payloads = 0;
    boolean isPartial = false;
    for (CredentialSweep sweep : CredentialSweep.all(writer)) {
      isPartial = System.nanoTime() - start > limit.toNanos();
      if (isPartial) {
        break;
      }
      progress.accept("looking for credentials in " + sweep);
      payloads += sweep.find().payloads();
    }
    Count count = new Count(payloads, isPartial);
    store(/* isRequest= */ false, count);
    return count;
  }

  /**
   * Removes the credentials from the events, the rejects and the users' tables, and returns the
   * number of payloads that had any.
   */
  public long remove(Consumer<String> progress, Consumer<String> warnings) {
    store(/* isRequest= */ true, Count.NONE);
    RowRewrite.completeCommitted(writer);
    PartitionMutation.dropAbandoned(writer);
    long payloads = 0;
    for (CredentialSweep sweep : CredentialSweep.all(writer)) {
      progress.accept("removing the credentials in " + sweep);
      payloads += sweep.run();
    }
    // Also if no payload has changed, because an earlier run may have been killed at this point.
    progress.accept("removing the credentials in the users' tables");
    new UserTables(writer).removeCredentials(warnings);
    store(/* isRequest= */ false, Count.NONE);
    return payloads;
  }

  /**
   * Deals with the credentials that a backup or Kafka has brought back. It removes them if the user
   * has asked for that before, and otherwise counts them again and warns.
   */
  public void afterRecovery(Consumer<String> progress, Consumer<String> warnings) {
    if (read(/* isRequest= */ true).isPresent()) {
      remove(progress, warnings);
    } else {
      count(MAX_UPGRADE_COUNT, progress).warning().ifPresent(warnings);
    }
  }

  private Optional<Count> read(boolean isRequest) {
    Sql sql = Sql.of(READ).bind("list", LIST).bind("is_request", isRequest);
    return writer.list(sql, Count.class).stream().findFirst();
  }

  private void store(boolean isRequest, Count count) {
    writer.execute(
        Sql.of(STORE)
            .bind("list", LIST)
            .bind("is_request", isRequest)
            .bind("payloads", count.payloads())
            .bind("is_partial", count.isPartial()));
  }
}
