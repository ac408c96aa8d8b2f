package dev.drover.eligibility;

import dev.drover.eligibility.Entry.Run;
import dev.drover.eligibility.Protocol.Guard;
import dev.drover.eligibility.Protocol.Hazard;
import dev.drover.eligibility.Protocol.Step;
import dev.drover.eligibility.Server.Commit;
import dev.drover.eligibility.Server.Mode;
import dev.drover.eligibility.State.Claim;
import dev.drover.eligibility.State.Node;
import dev.drover.eligibility.State.Version;
import dev.drover.eligibility.State.Write;
import java.util.ArrayList;
import java.util.List;

/**
 * Lists all that can happen next in a state. Nothing has to happen, which covers every delay:
 * during a split or an election, some moves simply do not occur.
 */
final class Moves {
  /** An event and the state after it. */
  record Move(Object subject, Object event, State next) {
    @Override
    public String toString() {
      return subject + ": " + event;
    }
  }

  private static final String CLUSTER = "cluster";

  private final Protocol protocol;
  private final State state;
  private final Eligibility eligibility;
  private final List<Move> moves = new ArrayList<>();

  private Moves(Protocol protocol, State state) {
    this.protocol = protocol;
    this.state = state;
    eligibility = new Eligibility(protocol, state);
  }

  static List<Move> from(State state, Protocol protocol) {
    Moves all = new Moves(protocol, state);
    for (Node node : Node.values()) {
      all.addServer(node);
      all.addFaults(node);
      if (state.server(node).agent().isIdle()) {
        all.addOperations(node);
        all.addRestoredDisk(node);
      } else {
        all.addNextStep(node);
      }
    }
    all.addRestoredCluster();
    all.addMaintenance();
    if (state.write() != null) {
      all.addArrival(state.write());
    }
    return all.moves;
  }

  private void add(Object subject, Object event, State next) {
    moves.add(new Move(subject, event, next));
  }

  private void addServer(Node node) {
    Server server = state.server(node);
    Server other = state.server(node.other());
    if (server.isPrimary()) {
      add(node, "reloads", state.with(node, it -> it.with(it.waiting().advance())));
      if (!state.isAcknowledged() && !state.isCommitStored()) {
        add(node, "writes the commit", state.with(node, it -> it.with(Commit.PENDING)));
      }
    }
    if (server.commit() == Commit.PENDING && server.isOpen()) {
      State acknowledged = state.with(node, it -> it.with(Commit.STORED)).acknowledged();
      if (other.hasCommit() || !server.waiting().isInForce()) {
        add(node, "acknowledges the commit", acknowledged);
      } else if (protocol.has(Hazard.COPIED_STANDBY)
          && !protocol.has(Guard.NAME_IS_NOT_ON_THE_DISK)) {
        add(node, "acknowledges the commit, which a copy of the standby has", acknowledged);
      }
    }
    if (isStreamingTo(node)) {
      Commit copy = other.hasCommit() ? Commit.STORED : Commit.MISSING;
      add(
          node,
          "replicates, or is rewound",
          state
              .with(node, it -> it.with(copy).withLead(false))
              .with(node.other(), it -> it.withLead(false)));
    }
  }

  private boolean isStreamingTo(Node node) {
    return state.server(node).isStandby() && state.leadsReplication(node.other());
  }

  private void addFaults(Node node) {
    add(node, "the agent crashes, or times out", state.with(node, it -> it.with(Agent.IDLE)));
    add(node, "the server crashes", state.with(node, Server::crashed).withNewRunOf(node));
    State off = stop(node).with(node, it -> it.with(Agent.IDLE));
    add(node, "the machine loses power", off);
    if (state.isClaimedBy(node)) {
      add(node, "is fenced after a split", off.withClaim(null));
    }
    if (protocol.has(Hazard.STRAY_START) && state.server(node).mode() == Mode.STOPPED_PRIMARY) {
      State started = state.with(node, it -> it.restartedAs(Mode.PRIMARY));
      add(node, "is started as a primary outside the cluster", started);
    }
  }

  private State stop(Node node) {
    State stopped = state.with(node, Server::crashed).withNewRunOf(node);
    return protocol.has(Guard.STOP_CLOSES_THE_SERVER)
        ? stopped.with(node, Server::closed)
        : stopped;
  }

  /** Before the acknowledgement, a restore is the same as a slower replication. */
  private void addRestoredDisk(Node node) {
    if (!state.isAcknowledged() || !state.server(node).hasCommit()) {
      return;
    }
    State restored = stop(node).with(node, it -> it.with(Commit.MISSING).withLead(false));
    Entry entry = state.entry();
    boolean isWriting = state.write() != null && state.write().writer() == node;
    boolean leavesEvidence =
        entry.isVoid()
            ? state.server(node.other()).hasCommit() && !isWriting
            : node != entry.primary() || entry.needsCommit();
    if (protocol.has(leavesEvidence ? Hazard.RESTORED_DISK : Hazard.RECENTLY_RESTORED_PRIMARY)) {
      add(node, "gets an older disk", restored);
    }
    if (protocol.has(Hazard.RESTORED_MEMORY) && isStreamingTo(node)) {
      add(node, "is set back with its memory", state.with(node, it -> it.with(Commit.MISSING)));
    }
  }

  /** If no disk has the commit, only the record knows of it. */
  private void addRestoredCluster() {
    if (protocol.has(Hazard.RESTORED_CLUSTER)
        && (state.isCommitStored() || !state.isAcknowledged())) {
      Entry revived = protocol.has(Guard.RESTORE_VOIDS_THE_RECORD) ? Entry.VOID : State.FIRST_ENTRY;
      add(CLUSTER, "is restored", replaceRecord(revived));
    }
  }

  private void addMaintenance() {
    Claim claim = state.claim();
    if (state.isInMaintenance()) {
      boolean changesVersion = protocol.has(Guard.END_OF_MAINTENANCE_CHANGES_THE_VERSION);
      State ended = changesVersion ? replaceRecord(state.entry()) : state;
      add(CLUSTER, "ends the maintenance", ended.withMaintenance(false));
      if (claim != null && claim.isPromoted()) {
        addWaitEndedByHand(claim.node());
      }
    } else if (protocol.has(Hazard.MAINTENANCE)) {
      boolean endsEligibility = protocol.has(Guard.MAINTENANCE_ENDS_ELIGIBILITY);
      State begun = endsEligibility ? replaceRecord(state.entry().withOnlyPrimary()) : state;
      add(CLUSTER, "begins a maintenance", begun.withMaintenance(true));
    }
  }

  /** The operator's setting also overrides the impossible name of a server that is not open. */
  private void addWaitEndedByHand(Node node) {
    Server server = state.server(node);
    if (server.isPrimary() && (server.isOpen() || eligibility.mayAdopt(node))) {
      add(
          node,
          "is told by hand not to wait",
          requestWaiting(node, false).with(node, Server::opened));
    }
  }

  /** Adds what the cluster may do with an instance that runs no operation. */
  private void addOperations(Node node) {
    Server server = state.server(node);
    add(node, "is started as a standby", stop(node).with(node, it -> it.with(Mode.STANDBY)));
    if (server.isPrimary() && server.isOpen()) {
      addOperation(node, "begins to leave, or to end a wait by command", protocol.leaving());
      addOperation(node, "begins a demotion", protocol.demotion());
      add(node, "turns the waiting on", requestWaiting(node, true));
      if (isStreamingTo(node.other())) {
        addOperation(node, "begins to confirm the standby", protocol.returning());
      }
    } else if (server.isPrimary() && eligibility.mayAdopt(node)) {
      addOperation(node, "begins to adopt its server", Protocol.ADOPTION);
    }
    addDecisions(node);
  }

  private void addOperation(Node node, String event, List<Step> steps) {
    add(node, event, state.with(node, it -> it.with(Agent.beginning(steps))));
  }

  private State requestWaiting(Node node, boolean isOn) {
    return state.with(node, it -> it.with(it.waiting().request(isOn)));
  }

  private void addDecisions(Node node) {
    Server server = state.server(node);
    if (state.isClaimedBy(node) && !server.isPrimary()) {
      add(node, "is stopped", stop(node).withClaim(null));
    }
    if (state.claim() == null && server.isStandby() && eligibility.admits(node)) {
      State claimed = state.withClaim(new Claim(node, false));
      Agent promoting = Agent.beginning(Protocol.PROMOTION);
      add(node, "begins a promotion", claimed.with(node, it -> it.with(promoting)));
    }
    if (server.isPrimary() && !state.isClaimedBy(node.other())) {
      add(node, "is found promoted by a probe", state.withClaim(new Claim(node, true)));
    }
  }

  /** Adds the next step of an operation. It leads to null if it must wait, or is refused. */
  private void addNextStep(Node node) {
    Server server = state.server(node);
    Agent agent = server.agent();
    Step step = agent.steps().get(0);
    State after =
        switch (step) {
          case WRITE_WITHOUT_STANDBY -> sendAbsence(node);
          case WRITE_WITH_STANDBY ->
              send(node, new Entry(node, runToRecord(agent), agent.sawCommit(), false));
          case WRITE_FINAL_POSITION ->
              send(node, new Entry(node, Run.NONE, agent.sawCommit(), true));
          case AWAIT_WRITE -> null;
          case OPEN -> server.isPrimary() ? state.with(node, Server::opened) : null;
          case TURN_WAITING_OFF -> requestWaiting(node, false);
          case TURN_WAITING_ON -> requestWaiting(node, true);
          case CONFIRM_WAITING -> isWaitingConfirmed(server) ? state : null;
          case READ_POSITION ->
              state.withAgent(node, it -> it.withPosition(server.hasCommit()).with(Run.PRESENT));
          case AWAIT_FLUSH -> hasFlushed(node.other(), agent) ? state : null;
          case SHUT_DOWN -> server.isPrimary() ? stop(node) : null;
          case PROMOTE_SERVER -> server.isStandby() ? promoteServer(node) : null;
          case COMPLETE_PROMOTION ->
              state.withClaim(new Claim(node, true)).with(node, Server::opened);
        };
    if (after != null) {
      add(node, step, after.withAgent(node, Agent::advance));
    }
  }

  private State promoteServer(Node node) {
    return state
        .with(node, it -> it.with(Mode.PRIMARY).withLead(true))
        .with(node.other(), it -> it.withLead(false));
  }

  /** In a wrong order of steps, no run is identified yet. */
  private Run runToRecord(Agent agent) {
    return protocol.has(Guard.RUN_IS_IDENTIFIED_BEFORE_THE_POSITION) && agent.standby() != Run.NONE
        ? agent.standby()
        : Run.PRESENT;
  }

  private boolean isWaitingConfirmed(Server server) {
    return server.isPrimary()
        && server.waiting().isInForce()
        && (server.waiting().isLoaded() || !protocol.has(Guard.CONFIRMATION_AWAITS_RELOAD));
  }

  private boolean hasFlushed(Node standby, Agent primary) {
    return isStreamingTo(standby)
        && !state.server(standby.other()).isAhead()
        && (state.server(standby).hasCommit() || !primary.sawCommit());
  }

  private State sendAbsence(Node node) {
    Entry entry = new Entry(node, Run.NONE, state.server(node).hasCommit(), false);
    return entry.equals(state.entry()) && !protocol.has(Guard.UNCHANGED_RECORD_IS_WRITTEN)
        ? state.withAgent(node, Agent::advance)
        : send(node, entry);
  }

  /** The agent forgets what it has sent, which saves many states. */
  private State send(Node node, Entry entry) {
    Write write = new Write(node, state.server(node).agent().version(), entry, false);
    State sent = canEverApply(write) ? state.withWrite(write) : state;
    return sent.withAgent(node, it -> it.withPosition(false).with(Run.NONE));
  }

  private boolean canEverApply(Write write) {
    return write.version() == Version.PRESENT || !protocol.has(Guard.VERSION_CHECK);
  }

  private void addArrival(Write write) {
    if (!write.isAdmitted()) {
      if (isAdmissible(write)) {
        add(write, "is admitted by the leader", state.withWrite(write.admitted()));
      }
      return;
    }
    State applied = replaceRecord(write.entry());
    add(write, "is dropped in an election", state.withWrite(null));
    add(write, "is applied, but not confirmed", applied);
    if (isAwaited(write)) {
      add(write, "is applied and confirmed", applied.withAgent(write.writer(), Agent::advance));
    }
  }

  private boolean isAdmissible(Write write) {
    boolean isPrevented =
        state.isInMaintenance()
            && write.entry().admitsOthersThan(state.entry())
            && protocol.has(Guard.MAINTENANCE_PREVENTS_ELIGIBILITY);
    return !isPrevented && (state.isClaimedBy(write.writer()) || !protocol.has(Guard.ROLE_CHECK));
  }

  /** The answer to an earlier operation's write confirms nothing to this one. */
  private boolean isAwaited(Write write) {
    Agent agent = state.server(write.writer()).agent();
    return !agent.isIdle()
        && agent.steps().get(0) == Step.AWAIT_WRITE
        && agent.version() == write.version();
  }

  /** Returns the state with another record, and with a version that nobody has read. */
  private State replaceRecord(Entry entry) {
    Write repeated = state.write() == null ? null : state.write().afterChange();
    return state
        .with(entry)
        .withAgent(Node.A, it -> it.with(Version.FORMER))
        .withAgent(Node.B, it -> it.with(Version.FORMER))
        .withWrite(repeated != null && canEverApply(repeated) ? repeated : null);
  }
}
