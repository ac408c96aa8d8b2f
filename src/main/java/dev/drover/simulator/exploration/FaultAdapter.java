package dev.drover.simulator.exploration;

import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.status.InstanceName;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.simulator.signer.chain.ChainSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Carries faults over to a cluster that may have other nodes, resources and checks. A fault of
 * something that the cluster lacks does nothing there.
 */
final class FaultAdapter {
  private final Configuration configuration;
  private final List<String> voters;
  private final Set<String> nodes;

  FaultAdapter(Configuration configuration) {
    this.configuration = configuration;
    voters = votersOf(configuration);
    nodes = new HashSet<>(voters);
    configuration.nodes().forEach(node -> nodes.add(node.name()));
    nodes.addAll(RemoteNodes.of(configuration).kinds().keySet());
  }

  private static List<String> votersOf(Configuration configuration) {
    return Stream.concat(
            configuration.memberNodes().stream().map(NodeConfig::name),
            StatedWitnesses.of(configuration).orElse(List.of()).stream())
        .toList();
  }

  /**
   * Returns a fault as it happens in this cluster.
   *
   * @param origin the cluster that the fault was listed for
   */
  Fault adapt(Fault fault, FaultAdapter origin) {
    Fault.Point point = fault.timing() == null ? null : fault.timing().point();
    List<ScenarioEvent> events =
        fault.events().stream()
            .filter(this::isPossible)
            .flatMap(event ->
                event instanceof ScenarioEvent.NetworkSplits split
                    ? adapt(split, origin)
                    : Stream.of(event))
            .toList();
    return events.isEmpty() || (point != null && !isPossible(point.action()))
        ? fault.withoutEffect()
        : new Fault(fault.kind(), fault.titles(), events, fault.timing());
  }

  /** The voters that only this cluster has join the largest partition. */
  private Stream<ScenarioEvent> adapt(ScenarioEvent.NetworkSplits split, FaultAdapter origin) {
    List<List<String>> partitions = new ArrayList<>();
    for (List<String> partition : split.partitions()) {
      partitions.add(new ArrayList<>(partition.stream().filter(nodes::contains).toList()));
    }
    partitions.stream()
        .max(Comparator.comparingInt(List::size))
        .orElseThrow()
        .addAll(voters.stream().filter(voter -> !origin.voters.contains(voter)).toList());
    partitions.removeIf(List::isEmpty);
    List<String> withoutReach = split.withoutReach().stream().filter(nodes::contains).toList();
    return partitions.size() < 2
        ? Stream.empty()
        : Stream.of(new ScenarioEvent.NetworkSplits(partitions, withoutReach));
  }

  private boolean isPossible(ActionPattern action) {
    return action.type().targetsNode()
        ? hasNode(action.target())
        : hasResource(action.target()) && hasNode(action.node());
  }

  private boolean isPossible(ScenarioEvent event) {
    if (event instanceof NodeEvent nodeEvent) {
      return hasNode(nodeEvent.node());
    } else if (event instanceof AgentEvent agentEvent) {
      return hasResource(agentEvent.resource()) && hasNode(agentEvent.node());
    } else if (event instanceof ConfigurationChange.NodeAttributes standby) {
      return hasNode(standby.node());
    } else if (event instanceof ConfigurationChange.ConstraintsAdded added) {
      return added.constraints().locations().stream()
          .allMatch(move -> hasResource(move.resource()) && hasNode(move.node()));
    } else if (event instanceof ScenarioEvent.CheckReturns result) {
      return hasResource(result.resource())
          && hasNode(result.node())
          && CheckConfig.in(configuration).anyMatch(check -> check.name().equals(result.check()));
    } else if (event instanceof ChainEvent) {
      return !ChainSource.allOf(configuration).isEmpty()
          && (!(event instanceof ChainEvent.NodeLags lags) || hasNode(lags.node()));
    }
    return true;
  }

  private boolean hasNode(@Nullable String node) {
    return node == null || nodes.contains(node);
  }

  private boolean hasResource(@Nullable String resource) {
    return resource == null
        || configuration.findResource(InstanceName.primitiveOf(resource)).isPresent();
  }
}
