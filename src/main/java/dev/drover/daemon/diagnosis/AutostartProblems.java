package dev.drover.daemon.diagnosis;

import dev.drover.executor.local.AutostartFinder;
import dev.drover.format.ShellCommand;
import dev.drover.model.status.ClusterProblem;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds nodes that start a service at boot, although the cluster may run it on another node. */
final class AutostartProblems {
  private final ClusterObservation observation;

  AutostartProblems(ClusterObservation observation) {
    this.observation = observation;
  }

  List<ClusterProblem> find() {
    return SingleNodeServices.find(observation.state().configuration()).entrySet().stream()
        .flatMap(service -> findNodes(service.getKey(), service.getValue()))
        .toList();
  }

  private Stream<ClusterProblem> findNodes(String service, String resource) {
    return new TreeMap<>(observation.autostartedServices())
        .entrySet().stream()
            .filter(node -> node.getValue().contains(service))
            .map(node -> problem(node.getKey(), service, resource));
  }

  private static ClusterProblem problem(String node, String service, String resource) {
    String command = AutostartFinder.disableCommand(service);
    return ClusterProblem.error(
        node,
        "%s starts %s at boot, even while it runs on another node.".formatted(node, resource),
        ShellCommand.onNode(node, command));
  }
}
