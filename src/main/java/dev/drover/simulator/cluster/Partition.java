package dev.drover.simulator.cluster;

import dev.drover.controller.ClusterController;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.state.StatusDraft;
import java.util.List;
import java.util.function.Consumer;

/** Represents members that reach each other, with their leader. */
public final class Partition {
  private final SimulatedWorld world;
  private List<String> members;
  private SimulatedLeader leader;

  /** Creates a partition whose leader has heard from no member yet. */
  Partition(SimulatedWorld world, List<String> members, ClusterState state) {
    this.world = world;
    this.members = List.copyOf(members);
    leader = new SimulatedLeader(world, this, state);
  }

  public List<String> members() {
    return members;
  }

  void setMembers(List<String> names) {
    members = List.copyOf(names);
  }

  public boolean contains(String node) {
    return members.contains(node);
  }

  public SimulatedLeader leader() {
    return leader;
  }

  public ClusterController controller() {
    return leader.controller();
  }

  public ClusterState state() {
    return leader.controller().state();
  }

  /** Changes the status as a command or a node does. */
  public void updateState(Consumer<StatusDraft> edit) {
    leader.controller().changeStatus(edit, "", world.machines().clock());
  }

  /** Lets another member lead, which knows the replicated state and the nodes' reports. */
  public void changeLeader() {
    leader.close();
    leader = new SimulatedLeader(world, this, state());
    members.forEach(this::receiveReport);
  }

  /** Lets a member report its running operations and its watchdog to the leader. */
  void receiveReport(String member) {
    leader.controller().nodeReported(world.nodes().report(this, member), world.machines().clock());
    long resetMs = world.watchdogResetMs(member);
    if (resetMs > 0
        && state().status().findNode(member).map(NodeState::selfFencingTimeMs).orElse(0L) == 0) {
      updateState(status -> status.node(member).set(NodeFlag.SELF_FENCING_TIME, resetMs));
    }
  }
}
