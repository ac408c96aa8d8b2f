package dev.drover.daemon.pair;

import dev.drover.controller.PairSlots;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.membership.NodeTimeout;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.fencing.slots.MeasuredTimes;
import dev.drover.fencing.slots.SlotPlan;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.Capability;
import dev.drover.state.StatusDraft;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link SlotPlan} of a pair current on its leader, one committed step at a time. On the
 * event loop only.
 */
public final class SlotAgreement {
  private final NodeContext context;
  private final LeadershipManager leadership;
  private final NodeProtocolVersions versions;
  private final NodeTimeout nodeTimeout;
  private final FencingService fencingService;
  private final BooleanSupplier isPair;

  /** The leader whose latest step is not known to be committed; null if there is none. */
  private @Nullable ActiveLeader waitingLeader;

  /** Creates an agreement that has written nothing. */
  public SlotAgreement(
      NodeContext context,
      LeadershipManager leadership,
      NodeProtocolVersions versions,
      NodeTimeout nodeTimeout,
      FencingService fencingService,
      BooleanSupplier isPair) {
    this.context = context;
    this.leadership = leadership;
    this.versions = versions;
    this.nodeTimeout = nodeTimeout;
    this.fencingService = fencingService;
    this.isPair = isPair;
  }

  /** Takes the next step. Called once a second, and after each change of the configuration. */
  public void check() {
    ActiveLeader leader = leadership.activeLeader();
    if (leader == null || leader == waitingLeader) {
      return;
    }
    List<String> members = context.site().memberNames();
    if (members.size() == 2) {
      recordMeasurements(leader, members);
      leader.clusterController().executionPolicy().ifPresent(each -> step(leader, members, each));
    } else if (!isPair.getAsBoolean() && SlotPlan.in(leader.state()).hasSlots()) {
      write(leader, SlotPlan.TURNS);
    }
  }

  private void recordMeasurements(ActiveLeader leader, List<String> members) {
    fencingService
        .takeMeasurements()
        .forEach((node, times) -> {
          if (members.contains(node)) {
            MeasuredTimes all = slots(leader, members).timesOf(node).with(times);
            change(leader, status -> status.node(node).set(MeasuredTimes.FLAG, all));
          }
        });
  }

  private void step(ActiveLeader leader, List<String> members, ExecutionPolicy policy) {
    SlotPlan latest = SlotPlan.in(leader.state());
    // A member hears the other one up to an interval before its last heartbeat says so.
    Duration interval = context.site().heartbeat().interval();
    SlotPlan goal =
        slots(leader, members)
            .goal(
                policy.favouredMember(),
                nodeTimeout.get().plus(interval).toMillis(),
                interval.multipliedBy(2));
    SlotPlan next =
        needsTurns(leader, members, latest) ? latest.stepBack(goal) : latest.stepTowards(goal);
    if (!next.equals(latest) && !leader.state().status().nodes().isEmpty()) {
      write(leader, next);
    }
  }

  /** Release 0.7.0 is installed again during a maintenance, in which nobody is fenced anyway. */
  private boolean needsTurns(ActiveLeader leader, List<String> members, SlotPlan latest) {
    return leader.clusterController().isInMaintenance()
        || members.stream().anyMatch(member -> lacksSlots(member, latest));
  }

  /** A member that has not reported to this daemon knows the slots if an earlier one wrote them. */
  private boolean lacksSlots(String member, SlotPlan latest) {
    return latest.hasSlots()
        ? versions.hasReportedOlder(member, Capability.FENCING_SLOTS)
        : !versions.isUnderstoodBy(member, Capability.FENCING_SLOTS);
  }

  private void write(ActiveLeader leader, SlotPlan plan) {
    List<String> nodes =
        leader.state().status().nodes().stream()
            .filter(node -> node.has(SlotPlan.FLAG) || isMember(node))
            .map(NodeState::name)
            .toList();
    SlotPlan value = plan.hasSlots() ? plan : null;
    change(leader, status -> nodes.forEach(node -> status.node(node).set(SlotPlan.FLAG, value)));
    waitingLeader = leader;
    leader.whenCommitted(isCommitted -> {
      if (isCommitted && waitingLeader == leader) {
        waitingLeader = null;
        context.loop().execute(this::checkIfBetweenPlans);
      }
    });
  }

  private boolean isMember(NodeState node) {
    return context.site().member(node.name()).isPresent();
  }

  /** A takeover waits longest while nobody is favoured. */
  private void checkIfBetweenPlans() {
    ActiveLeader leader = leadership.activeLeader();
    SlotPlan plan = leader == null ? SlotPlan.TURNS : SlotPlan.in(leader.state());
    if (plan.hasSlots() && plan.favoured() == null) {
      check();
    }
  }

  private PairSlots slots(ActiveLeader leader, List<String> members) {
    return new PairSlots(leader.state(), members, context.clock().instant());
  }

  private void change(ActiveLeader leader, Consumer<StatusDraft> edit) {
    leader.clusterController().changeStatusWithoutPlanning(edit, context.clock().instant());
  }
}
