package dev.drover.verification;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.Role;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.scenario.InitialStatus;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Simulates which services of a cluster file survive the loss of each node. */
final class Failovers {
  private static final Map<List<Object>, Set<String>> KNOWN = new ConcurrentHashMap<>();

  private Failovers() {}

  /**
   * Returns a sentence for each primitive that runs or is promoted, at first and after each fault.
   *
   * @param devices the fencing devices that also fail, one at a time
   */
  static Set<String> of(String text, List<String> devices) throws InputException {
    ClusterState cluster = InitialStatus.allOnline(ClusterFileReader.read(text, "c.yaml"));
    return KNOWN.computeIfAbsent(List.of(text, devices), key -> simulate(cluster, devices));
  }

  private static Set<String> simulate(ClusterState cluster, List<String> devices) {
    ScenarioEvent score =
        new ScenarioEvent.AgentEvent.AgentSetsAttribute(
            "db", "start", null, null, "master-db", "100", false);
    StepReport start = run(cluster, SafeCluster.NOW, List.of(score));
    Set<String> survivors = new TreeSet<>(describe(start, "without a fault"));
    ClusterState settled = start.views().get(0).state();
    for (NodeConfig node : cluster.configuration().nodes()) {
      ScenarioEvent loss = new ScenarioEvent.NodeEvent.LosesPower(node.name());
      String fault = "without " + node.name();
      survivors.addAll(describe(run(settled, start.endTime(), List.of(loss)), fault));
      for (String device : devices) {
        List<ScenarioEvent> both =
            List.of(new ScenarioEvent.AgentEvent.FencingDeviceFails(device), loss);
        survivors.addAll(describe(run(settled, start.endTime(), both), fault + " and " + device));
      }
    }
    return survivors;
  }

  private static StepReport run(ClusterState cluster, Instant time, List<ScenarioEvent> events) {
    Scenario scenario =
        new Scenario(
            "",
            "",
            cluster,
            QuorumRule.AS_REPORTED,
            time,
            List.of(),
            List.of(),
            Scenario.Origin.NONE);
    return new ScenarioSimulator(SafeCluster.SCHEDULER::decideWithAgentCalls, scenario)
        .runUnchecked(new Step(null, events, List.of()));
  }

  private static List<String> describe(StepReport step, String fault) {
    List<String> sentences = new ArrayList<>();
    for (Map<String, Role> services : step.servicesAfter().values()) {
      services.forEach((name, role) -> {
        sentences.add(name + " runs " + fault);
        if (role == Role.PROMOTED) {
          sentences.add(name + " is promoted " + fault);
        }
      });
    }
    return sentences;
  }
}
