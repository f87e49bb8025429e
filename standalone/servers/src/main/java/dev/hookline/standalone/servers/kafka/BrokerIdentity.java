package dev.hookline.standalone.servers.kafka;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A broker's role in its cluster.
 *
 * @param brokerName the name of its process and directory
 * @param node its node id
 * @param controllers the host and port of all controllers by node id; empty for a single broker
 */
record BrokerIdentity(String brokerName, int node, Map<Integer, String> controllers) {
  static BrokerIdentity singleBroker() {
    return new BrokerIdentity("kafka", 1, Map.of());
  }

  /**
   * Returns the values for the placeholders in {@code server.properties}. {@code voters} maps each
   * controller's node id to its address.
   */
  Map<String, Object> settings(Map<Integer, String> voters) {
    int members = voters.size();
    return Map.of(
        "nodeId",
        node,
        "controller",
        voters.get(node),
        "voters",
        new TreeMap<>(voters)
            .entrySet().stream()
                .map(controller -> controller.getKey() + "@" + controller.getValue())
                .collect(Collectors.joining(",")),
        "replicas",
        members,
        "inSync",
        members / 2 + 1);
  }
}
