/**
 * A process with the ClickHouse engine: it loads {@code libchdb.so} through JNA and serves it on
 * ClickHouse's HTTP interface, so clients use it like a server.
 *
 * <p>{@code EmbeddedClickHouseMain} starts the HTTP server; {@code QueryHandler} handles a request;
 * {@code StatementSource} finds its statement and rows; {@code EngineSession} runs them on {@code
 * Engine}, which calls {@code Chdb}.
 */
package dev.hookline.standalone.servers.clickhouse.embedded;
