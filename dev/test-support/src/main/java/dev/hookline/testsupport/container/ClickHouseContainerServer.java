package dev.hookline.testsupport.container;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import org.testcontainers.clickhouse.ClickHouseContainer;

/** ClickHouse in a container. It starts with an administrator; migrations create other users. */
final class ClickHouseContainerServer extends ContainerServer implements ClickHouseServer {
  static final String USER = "hookline_admin";
  static final String PASSWORD = "demo-admin-password";

  ClickHouseContainerServer(ClickHouseContainer container) {
    super(ServerType.CLICKHOUSE, container, container.getHttpUrl());
  }

  @Override
  public String httpUrl() {
    return endpoint();
  }

  @Override
  public String user() {
    return USER;
  }

  @Override
  public String password() {
    return PASSWORD;
  }
}
