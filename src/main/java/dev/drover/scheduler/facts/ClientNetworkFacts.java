package dev.drover.scheduler.facts;

import dev.drover.model.fact.ClientNetworkLost;
import dev.drover.model.fact.ClientNetworkWorks;
import dev.drover.model.status.ClientNetworkReport;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Creates the facts about members that have lost the clients' network. */
public final class ClientNetworkFacts {
  private ClientNetworkFacts() {}

  /** Returns the facts in a fixed order. A CIB has none, so that it behaves as in Pacemaker. */
  public static List<Object> of(ClusterState state, NodeTable nodes) {
    if (state.configuration().fileDefaults() == null) {
      return List.of();
    }
    Map<String, ClientNetworkReport> reports = new LinkedHashMap<>();
    for (NodeTable.NodeEntry node : nodes.entries()) {
      NodeState reported = node.report();
      if (reported != null) {
        ClientNetworkReport.of(reported).ifPresent(report -> reports.put(node.id(), report));
      }
    }
    List<Object> facts = new ArrayList<>();
    reports.forEach((node, report) -> {
      ClientNetworkReport.Loss loss = report.loss();
      if (loss != null) {
        facts.add(new ClientNetworkLost(node));
        facts.addAll(confirmations(node, loss.id(), reports));
      }
    });
    return facts;
  }

  private static List<ClientNetworkWorks> confirmations(
      String lostNode, String lossId, Map<String, ClientNetworkReport> reports) {
    List<ClientNetworkWorks> facts = new ArrayList<>();
    reports.forEach((node, report) -> {
      boolean isKept = report.kept().contains(lossId);
      if (isKept || report.regained().contains(lossId)) {
        facts.add(new ClientNetworkWorks(node, lostNode, isKept));
      }
    });
    return facts;
  }
}
