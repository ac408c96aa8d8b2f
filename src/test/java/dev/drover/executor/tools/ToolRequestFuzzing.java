package dev.drover.executor.tools;

import dev.drover.format.InputException;
import dev.drover.format.cib.CibQuery;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import java.util.Map;

/** Reads bytes as the request of an agent's tool, and evaluates the XPath of a query. */
public final class ToolRequestFuzzing {
  private static final ClusterState CLUSTER = readCluster();

  private ToolRequestFuzzing() {}

  private static ClusterState readCluster() {
    try {
      return ClusterFileReader.read(
          "{nodes: [a], resources: [{primitive: web, agent: 'ocf:heartbeat:Dummy'}]}", "cluster");
    } catch (InputException invalid) {
      throw new AssertionError(invalid);
    }
  }

  /** Returns whether the request is valid. */
  public static boolean accepts(byte[] input) {
    try {
      Map<String, String> request = AgentToolRequestParser.parse(input);
      if ("cib".equals(request.get("do")) && request.containsKey("value")) {
        CibQuery.find(CLUSTER, request.get("value"));
      }
      return true;
    } catch (IllegalArgumentException rejected) {
      if (rejected.getClass() != IllegalArgumentException.class) {
        throw rejected;
      }
      return false;
    }
  }
}
