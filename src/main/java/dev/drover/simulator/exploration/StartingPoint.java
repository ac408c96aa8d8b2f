package dev.drover.simulator.exploration;

import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.transition.RequestedFencing;
import dev.drover.model.Grouping;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.fact.Voters;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.PromotionScoreAttribute;
import dev.drover.model.task.Task;
import dev.drover.rules.compiler.RuleLiterals;
import dev.drover.rules.source.RuleFolder;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.InitialStatus;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.QuorumRule;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The scenario after whose last step the faults happen.
 *
 * @param assumptions what was added to the user's input, as sentences
 * @param gaps how the simulated cluster is known to differ from the real one, as sentences
 * @param attributes the values to try for each attribute that the rules read
 */
public record StartingPoint(
    Scenario scenario,
    List<String> assumptions,
    List<String> gaps,
    Map<String, Set<String>> attributes) {
  private static final String PROMOTION_SCORE = "100";

  /** Starts after the last step of a scenario. */
  public static StartingPoint of(Scenario scenario) {
    return new StartingPoint(scenario, List.of(), List.of(), Map.of());
  }

  /**
   * Starts when a cluster has settled. Without a status, all members are online at first. If agents
   * have set no promotion scores yet, they do so when they start. A signer with a handover must
   * never sign twice.
   */
  public static StartingPoint of(
      String name, ClusterState cluster, Instant time, TransitionPlanner planner) {
    ClusterState state = hasStatus(cluster) ? cluster : InitialStatus.allOnline(cluster);
    List<String> withoutScores =
        planner.plan(state, time).decision().assessment().resources().stream()
            .flatMap(ResourceAssessment::selfAndDescendants)
            .filter(ResourceAssessment::promotable)
            .flatMap(ResourceAssessment::primitives)
            .collect(Grouping.by(ResourceAssessment::baseName))
            .entrySet()
            .stream()
            .filter(instances ->
                instances.getValue().stream().allMatch(instance -> instance.activeOn().isEmpty()))
            .map(Map.Entry::getKey)
            .filter(primitive -> state.configuration().findResource(primitive).isPresent())
            .toList();
    List<ScenarioEvent> events = new ArrayList<>();
    List<String> assumptions = new ArrayList<>();
    for (String primitive : withoutScores) {
      String attribute = PromotionScoreAttribute.of(primitive);
      events.add(
          new AgentEvent.AgentSetsAttribute(
              primitive, Task.START.text(), null, null, attribute, PROMOTION_SCORE, false));
      assumptions.add(
          "Each instance of %s gets the promotion score %s when it starts."
              .formatted(primitive, PROMOTION_SCORE));
    }
    for (Connectivity connectivity : Connectivity.allOf(state.configuration())) {
      events.addAll(connectivity.setUp(state));
      assumptions.add(connectivity.assumption());
    }
    if (state.status().nodes().stream().allMatch(node -> node.history().isEmpty())) {
      events.addAll(CheckFaults.warmUp(state.configuration()));
      if (CheckConfig.in(state.configuration()).anyMatch(CheckFaults::needsRisingValue)) {
        assumptions.add(
            "A value that must advance is the same on all nodes, and rises by %d each minute."
                .formatted(CheckFaults.RISE_PER_MINUTE));
      }
    }
    QuorumRule quorum = QuorumRule.defaultFor(state.configuration());
    List<Step> steps = List.of(new Step("the cluster settles", events, List.of()));
    List<Expectation> invariants =
        SignerConfig.in(state.configuration()).stream()
            .<Expectation>map(signer -> new Expectation.NeverSignedTwice(signer.resource()))
            .toList();
    Scenario scenario =
        new Scenario(name, "", state, quorum, time, invariants, steps, Scenario.Origin.NONE);
    return new StartingPoint(scenario, assumptions, List.of(), Map.of());
  }

  /** Whether anything is known of the nodes. */
  public static boolean hasStatus(ClusterState cluster) {
    return !cluster.status().nodes().isEmpty();
  }

  /** Adds expectations that must pass after every step. */
  public StartingPoint withInvariants(List<Expectation> invariants) {
    return new StartingPoint(
        new Scenario(
            scenario.name(),
            scenario.description(),
            scenario.cluster(),
            scenario.quorumRule(),
            scenario.startTime(),
            Stream.concat(scenario.permanentExpectations().stream(), invariants.stream())
                .distinct()
                .toList(),
            scenario.steps(),
            Scenario.Origin.NONE,
            scenario.usesConnections()),
        assumptions,
        gaps,
        attributes);
  }

  /** Takes the witnesses from a site file, and notes worker nodes, which get a vote here. */
  public StartingPoint withVoters(Voters voters) {
    Configuration configuration =
        StatedWitnesses.state(scenario.cluster().configuration(), voters.witnesses());
    List<String> workers =
        configuration.memberNodes().stream()
            .map(node -> node.name())
            .filter(node -> !voters.members().contains(node) && !voters.witnesses().contains(node))
            .toList();
    List<String> allGaps = new ArrayList<>(gaps);
    if (!workers.isEmpty()) {
      allGaps.add(
          "The cluster's real quorum. In the simulation, worker nodes have a vote (%s). The results of lost nodes and network splits may not apply to this cluster."
              .formatted(String.join(", ", workers)));
    }
    Scenario withWitnesses =
        new Scenario(
            scenario.name(),
            scenario.description(),
            new ClusterState(configuration, scenario.cluster().status()),
            QuorumRule.defaultFor(configuration),
            scenario.startTime(),
            scenario.permanentExpectations(),
            scenario.steps(),
            scenario.origin(),
            scenario.usesConnections());
    return new StartingPoint(withWitnesses, assumptions, List.copyOf(allGaps), attributes);
  }

  /** Returns the same start with another configuration. */
  public StartingPoint withConfiguration(Configuration configuration) {
    boolean hasUsualQuorum =
        scenario.quorumRule() == QuorumRule.defaultFor(scenario.cluster().configuration());
    Scenario changed =
        new Scenario(
            scenario.name(),
            scenario.description(),
            new ClusterState(configuration, scenario.cluster().status()),
            hasUsualQuorum ? QuorumRule.defaultFor(configuration) : scenario.quorumRule(),
            scenario.startTime(),
            scenario.permanentExpectations(),
            scenario.steps(),
            scenario.origin(),
            scenario.usesConnections());
    return new StartingPoint(changed, assumptions, gaps, attributes);
  }

  /** Adds differences between the simulated cluster and the real one, as sentences. */
  public StartingPoint withGaps(List<String> more) {
    return new StartingPoint(
        scenario, assumptions, Stream.concat(gaps.stream(), more.stream()).toList(), attributes);
  }

  /** Also varies the attribute by which an operator has a node fenced. */
  public StartingPoint withFencingRequests() {
    Map<String, Set<String>> all = new LinkedHashMap<>(attributes);
    all.put(RequestedFencing.ATTRIBUTE, Set.of("an operator"));
    return new StartingPoint(scenario, assumptions, gaps, all);
  }

  /** Varies the attributes that a user's rules read. */
  public StartingPoint withAttributesOf(RuleFolder rules) {
    return new StartingPoint(
        scenario, assumptions, gaps, new RuleLiterals(rules).attributeValues());
  }
}
