package dev.drover.simulator.exploration;

import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A sequence of faults without the names of its nodes. If a service runs on another node after a
 * change, the faults that hit it there have the same pattern as those that hit it before.
 */
final class FaultPattern {
  private final List<String> nodes = new ArrayList<>();
  private final StringBuilder key = new StringBuilder();
  private boolean hasSplit;

  FaultPattern(FaultSequence sequence) {
    for (Fault fault : sequence.faults()) {
      hasSplit |= fault.kind() == Fault.Kind.SPLIT;
      if (fault.kind().counts()) {
        key.append(fault.kind()).append(fault.timing() == null ? ':' : '+');
        // Each node can have a device of its own.
        if (fault.kind() != Fault.Kind.FENCING_FAILURE) {
          fault.events().forEach(event -> key.append(partsOf(event)));
        }
      }
    }
  }

  /** Returns a text that is equal for equal patterns. */
  String key() {
    return key.toString();
  }

  /** Returns the part that a node plays in the faults, or its name if it plays none. */
  String roleOf(String node) {
    if (nodes.contains(node)) {
      return "#" + nodes.indexOf(node);
    }
    return hasSplit ? "#split" : node;
  }

  private List<String> partsOf(ScenarioEvent event) {
    if (event instanceof NodeEvent.AttributeChanged set) {
      return List.of(number(set.node()), set.name(), set.value());
    } else if (event instanceof NodeEvent nodeEvent) {
      return List.of(number(nodeEvent.node()));
    } else if (event instanceof AgentEvent.OperationFails fails) {
      return List.of(number(fails.node()), fails.resource(), fails.operation());
    } else if (event instanceof AgentEvent.OperationHangs hangs) {
      return List.of(number(hangs.node()), hangs.resource(), hangs.operation(), "hangs");
    } else if (event instanceof AgentEvent agentEvent) {
      return List.of(number(agentEvent.node()), agentEvent.resource());
    } else if (event instanceof ConfigurationChange.NodeAttributes standby) {
      return List.of(number(standby.node()));
    } else if (event instanceof ScenarioEvent.CheckReturns result) {
      return List.of(number(result.node()), String.valueOf(result.resource()), result.check());
    } else if (event instanceof ChainEvent.NodeLags lags) {
      return List.of(number(lags.node()), String.valueOf(lags.lag()));
    } else if (event instanceof ScenarioEvent.NetworkSplits split) {
      return split.withoutReach().stream().map(this::number).toList();
    }
    return List.of();
  }

  private String number(@Nullable String node) {
    if (node == null) {
      return "all";
    }
    if (!nodes.contains(node)) {
      nodes.add(node);
    }
    return roleOf(node);
  }
}
