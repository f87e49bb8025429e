package dev.hookline.standalone.servers;

/** A running server, such as Kafka or ClickHouse, in a process or in a container. */
public interface Server {

  /** The name of the component, such as {@code clickhouse}. */
  String name();

  /** The address for clients, such as {@code http://127.0.0.1:8123}. */
  String endpoint();

  /** Pauses the component: connections stay open, but nothing responds. */
  void pause();

  void resume();
}
