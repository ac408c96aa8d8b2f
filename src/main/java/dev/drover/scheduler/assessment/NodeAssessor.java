package dev.drover.scheduler.assessment;

import dev.drover.model.fact.HealthColour;
import dev.drover.model.fact.InMaintenance;
import dev.drover.model.fact.NeverReported;
import dev.drover.model.fact.NodePending;
import dev.drover.model.fact.NodeReturnAwaited;
import dev.drover.model.fact.ShutdownRequested;
import dev.drover.model.fact.Standby;
import dev.drover.model.fact.Unclean;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.NodeAssessment.RecoveryWaitCondition;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.NodeTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/** Assesses the state of each node from the rules' conclusions. */
final class NodeAssessor {
  private static final Comparator<Unclean> UNCLEAN_BY_REASON =
      Comparator.comparingInt(Unclean::reasonRank)
          .thenComparingInt(Unclean::historyPosition)
          .thenComparing(Unclean::reason);

  private NodeAssessor() {}

  /** Returns the assessment of each node, sorted by name. */
  static List<NodeAssessment> assess(
      DecisionInput decisionInput, Set<String> onlineNodes, RuleSession session) {
    Set<String> pending = session.values(NodePending.class, NodePending::node);
    Set<String> shuttingDown = session.values(ShutdownRequested.class, ShutdownRequested::node);
    Set<String> maintenance = session.values(InMaintenance.class, InMaintenance::node);
    Set<String> neverReported = session.values(NeverReported.class, NeverReported::node);
    Map<String, Boolean> standby =
        session.index(Standby.class, Standby::node, Standby::byFailure, Boolean::logicalOr);
    Map<String, Unclean> unclean =
        session.index(
            Unclean.class, Unclean::node, fact -> fact, BinaryOperator.minBy(UNCLEAN_BY_REASON));
    Map<String, String> health =
        session.index(
            HealthColour.class,
            HealthColour::node,
            HealthColour::colour,
            (a, b) -> a.compareTo(b) <= 0 ? a : b);
    Map<String, RecoveryWaitCondition> waitConditions = new HashMap<>();
    for (NodeReturnAwaited fact : session.facts(NodeReturnAwaited.class)) {
      waitConditions.put(
          fact.node(),
          fact.fenceable()
              ? RecoveryWaitCondition.RETURN_OR_FENCING
              : RecoveryWaitCondition.RETURN_OR_CONFIRMATION);
    }
    List<NodeAssessment> assessments = new ArrayList<>();
    for (NodeTable.NodeEntry node : decisionInput.nodes().entries()) {
      Unclean uncleanFact = unclean.get(node.id());
      assessments.add(
          new NodeAssessment(
              node.id(),
              node.name(),
              node.kind(),
              onlineNodes.contains(node.id()),
              standby.containsKey(node.id()),
              standby.getOrDefault(node.id(), false),
              maintenance.contains(node.id()),
              pending.contains(node.id()),
              shuttingDown.contains(node.id()),
              !neverReported.contains(node.id()),
              uncleanFact == null ? null : uncleanFact.reason(),
              decisionInput.containerOf(node),
              health.getOrDefault(node.id(), ""),
              waitConditions.getOrDefault(node.id(), RecoveryWaitCondition.NOTHING)));
    }
    return assessments;
  }
}
