package dev.drover.daemon.command;

import dev.drover.analysis.observation.NodeCondition;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.examination.ExaminationCoordinator;
import dev.drover.daemon.execution.AgentQuestionHandler;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.execution.StopRequestHandler;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.leader.NodeListUpdater;
import dev.drover.daemon.membership.HealthExchange;
import dev.drover.daemon.membership.MachineProbe;
import dev.drover.daemon.membership.Membership;
import dev.drover.daemon.membership.WorkingVotes;
import dev.drover.daemon.messaging.Messaging;
import dev.drover.daemon.noquorum.ElectingMajority;
import dev.drover.daemon.noquorum.LeaderLossHandler;
import dev.drover.daemon.pair.TwoMemberFailover;
import dev.drover.daemon.readiness.ReadinessMonitor;
import dev.drover.daemon.rules.ClusterRules;
import java.util.function.Supplier;

/** Holds the parts of a member that the handlers of commands use. */
public record CommandDependencies(
    NodeContext context,
    ReplicatedState replicatedState,
    ClusterRules rules,
    Membership membership,
    Messaging messaging,
    LeadershipManager leadershipManager,
    TwoMemberFailover failover,
    NodeListUpdater nodeListUpdater,
    HealthExchange health,
    LeaderLossHandler leaderLossHandler,
    ElectingMajority electingMajority,
    WorkingVotes workingVotes,
    MachineProbe machineProbe,
    ReadinessMonitor readiness,
    ExaminationCoordinator examinations,
    LocalNode localNode) {

  /** The parts that know this node's agents, devices, process and disk. */
  public record LocalNode(
      AgentQuestionHandler agentQuestions,
      FencingService fencingService,
      StopRequestHandler stopRequests,
      Supplier<NodeCondition> condition) {}
}
