package dev.hookline.standalone.servers.kafka;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A broker's role in its cluster.
 *
 * @param brokerName the name of its process and directory
 * @param node its node id
 * @param controllerPorts the ports of all controllers by node id; empty for a single broker
 */
record BrokerIdentity(String brokerName, int node, Map<Integer, Integer> controllerPorts) {
  static BrokerIdentity singleBroker() {
    return new BrokerIdentity("kafka", 1, Map.of());
  }

  /** The values for server.properties. */
  Map<String, Object> settings(Map<Integer, Integer> controllers) {
    int members = controllers.size();
    return Map.of(
        "nodeId",
        node,
        "controllerPort",
        controllers.get(node),
        "voters",
        new TreeMap<>(controllers)
            .entrySet().stream()
                .map(controller -> controller.getKey() + "@127.0.0.1:" + controller.getValue())
                .collect(Collectors.joining(",")),
        "replicas",
        members,
        "inSync",
        members / 2 + 1);
  }
}
