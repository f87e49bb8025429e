package dev.hookline.worker;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.progress.CatchUp;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the worker gives to an application's tasks.
 *
 * @param writer creates a client of ClickHouse's writer; unless {@code hasWriter}, it throws an
 *     error that names the missing setting
 * @param feed the position of the change feed, which stands still while no event arrives
 * @param gateway where the events that a task reads from an API are sent
 * @param importInterval between the starts of two imports of a connection without webhooks
 * @param reconcileInterval between two searches for missed deliveries
 * @param journals the writable directory of the imports' journals; present if there are connections
 * @param job waits until all accepted events are stored
 */
public record TaskContext(
    boolean hasWriter,
    Supplier<ClickHouseClient> writer,
    Supplier<FeedPosition> feed,
    URI gateway,
    Duration importInterval,
    Duration reconcileInterval,
    Optional<Path> journals,
    CatchUp.Wait job) {}
