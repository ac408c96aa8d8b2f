package dev.drover.scheduler.facts;

import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configurations;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ResourceHistory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Creates the input of a decision in which two nodes recorded operations of the resource {@code
 * vm}.
 */
final class TwoNodeHistories {
  private static final AgentId AGENT = new AgentId("ocf", "heartbeat", "VirtualDomain");

  private TwoNodeHistories() {}

  static DecisionInput of(List<OperationRecord> onA, List<OperationRecord> onB) {
    ResourceConfig vm =
        new ResourceConfig(
            "vm",
            ResourceKind.PRIMITIVE,
            AGENT,
            null,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            null);
    return new DecisionInput(
        new ClusterState(
            Configurations.of(List.of(), List.of(node("a"), node("b")), List.of(vm)),
            new ReportedClusterStatus(
                true, null, null, List.of(report("a", onA), report("b", onB)), List.of())),
        Instant.EPOCH,
        new OptionDefaults(Map.of(), Set.of()));
  }

  private static NodeConfig node(String name) {
    return new NodeConfig("id-" + name, name, NodeKind.MEMBER, List.of(), List.of());
  }

  private static NodeState report(String name, List<OperationRecord> records) {
    return new NodeState(
        "id-" + name,
        name,
        false,
        "true",
        "online",
        "member",
        "member",
        Map.of(),
        Map.of(),
        Map.of(),
        List.of(new ResourceHistory("vm", AGENT, Map.of(), records)),
        Map.of());
  }
}
