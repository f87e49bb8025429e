package dev.hookline.standalone.servers.clickhouse;

import dev.hookline.standalone.servers.Server;

/** A ClickHouse server, as a process or as a container. */
public interface ClickHouseServer extends Server {

  /** The URL of the HTTP interface, such as {@code http://127.0.0.1:8123}. */
  String httpUrl();

  /** A user who can run the migrations. */
  String user();

  /** The password of {@link #user()}. */
  String password();
}
