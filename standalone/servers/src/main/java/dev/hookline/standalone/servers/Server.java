package dev.hookline.standalone.servers;

/** A running part, as a process or as a container. */
public interface Server {

  /** The name of the part, such as {@code clickhouse}. */
  String name();

  /** The address for clients, such as {@code http://127.0.0.1:8123}. */
  String endpoint();

  /** Pauses the part: connections stay open, but nothing answers. */
  void pause();

  /** Continues a paused part. */
  void resume();
}
