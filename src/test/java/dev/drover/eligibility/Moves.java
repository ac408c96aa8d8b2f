package dev.drover.eligibility;

import dev.drover.eligibility.Protocol.Guard;
import dev.drover.eligibility.Protocol.Step;
import dev.drover.eligibility.Server.Commit;
import dev.drover.eligibility.Server.Mode;
import dev.drover.eligibility.Server.Waiting;
import dev.drover.eligibility.State.Claim;
import dev.drover.eligibility.State.Marks;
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
  private final List<Move> moves = new ArrayList<>();

  private Moves(Protocol protocol, State state) {
    this.protocol = protocol;
    this.state = state;
  }

  static List<Move> from(State state, Protocol protocol) {
    Moves all = new Moves(protocol, state);
    for (Node node : Node.values()) {
      all.addServer(node);
      all.addFaults(node);
      if (state.server(node).agent().isIdle()) {
        all.addOperations(node);
      } else {
        all.addNextStep(node);
      }
    }
    all.addRecordEvents();
    if (state.write() != null) {
      all.addArrival(state.write());
    }
    return all.moves;
  }

  private void add(Object subject, Object event, State next) {
    if (!next.isCommitAbandoned()) {
      moves.add(new Move(subject, event, next));
    }
  }

  private void addServer(Node node) {
    Server server = state.server(node);
    Server other = state.server(node.other());
    if (server.isPrimary()) {
      add(node, "reloads", state.with(node, it -> it.with(it.waiting().advance())));
      if (!state.isAcknowledged() && !server.hasCommit() && !other.hasCommit()) {
        add(node, "writes the commit", state.with(node, it -> it.with(Commit.PENDING)));
      }
    }
    if (server.commit() == Commit.PENDING && (other.hasCommit() || !server.waiting().isInForce())) {
      State stored = state.with(node, it -> it.with(Commit.STORED));
      add(node, "acknowledges the commit", stored.acknowledged());
    }
    if (isStreamingTo(node)) {
      Commit copy = other.hasCommit() ? Commit.STORED : Commit.MISSING;
      add(node, "replicates, or is rewound", state.with(node, it -> it.with(copy)));
    }
  }

  private boolean isStreamingTo(Node node) {
    return state.server(node).isStandby() && state.leadsReplication(node.other());
  }

  private void addFaults(Node node) {
    add(node, "the agent crashes, or times out", state.withAgent(node, Agent::ended));
    add(node, "the server crashes", state.with(node, Server::crashed));
    State off = state.with(node, Server::crashed).withAgent(node, Agent::ended);
    add(node, "the machine crashes", off);
    if (state.isClaimedBy(node)) {
      add(node, "is fenced after a split", off.withClaim(null));
    }
    if (protocol.hasStrayStarts() && state.server(node).mode() == Mode.STOPPED_PRIMARY) {
      State started = state.with(node, it -> it.restartedAs(Mode.PRIMARY));
      add(node, "is started as a primary outside the cluster", started);
    }
  }

  /** Adds the creation, and a restore or an accepted loss. Those are worst without any marks. */
  private void addRecordEvents() {
    if (state.marks() == Marks.NO_RECORD) {
      // The version `none` repeats after a deletion, so an old request can succeed again.
      add(CLUSTER, "applies a request to create the record", replaceRecord(Marks.NOBODY));
    } else {
      Marks first = protocol.has(Guard.REVIVED_RECORD_IS_VOIDED) ? Marks.BOTH : Marks.NOBODY;
      add(CLUSTER, "revives the first record", replaceRecord(first));
      Marks none = protocol.has(Guard.REPLACED_RECORD_IS_VOIDED) ? Marks.BOTH : Marks.NO_RECORD;
      add(CLUSTER, "revives a state without the record", replaceRecord(none));
    }
  }

  /** Adds what the cluster may do with an instance that runs no operation. */
  private void addOperations(Node node) {
    Server server = state.server(node);
    Waiting waiting = protocol.has(Guard.START_WITH_WAITING) ? Waiting.ON : Waiting.OFF;
    add(
        node,
        "is started or demoted",
        state.with(node, it -> it.restartedAs(Mode.STANDBY).with(waiting)));
    addWriteBack(node);
    if (server.isPrimary() && state.marks() != Marks.NO_RECORD) {
      addMonitor(node, "reads the record, to leave", protocol.leaving());
      if (isStreamingTo(node.other())) {
        addMonitor(node, "reads the record, to return", protocol.returning());
      }
    }
    if (server.isPrimary()) {
      add(node, "turns the waiting on", requestWaiting(node, true));
    }
    addDecisions(node);
  }

  private void addMonitor(Node node, String event, List<Step> steps) {
    add(node, event, state.withAgent(node, it -> readRecord(it.begin(steps))));
  }

  private State requestWaiting(Node node, boolean isOn) {
    return state.with(node, it -> it.with(it.waiting().request(isOn)));
  }

  private void addDecisions(Node node) {
    Server server = state.server(node);
    boolean isMarked = state.marks().includes(node);
    if (state.isClaimedBy(node) && !server.isPrimary()) {
      add(node, "counts as stopped or demoted", state.withClaim(null));
    }
    if (state.claim() == null && server.isStandby() && !isMarked) {
      State claimed = state.withClaim(new Claim(node, false));
      add(node, "begins a promotion", claimed.withAgent(node, it -> it.begin(Protocol.PROMOTION)));
    }
    if (server.isPrimary()
        && !state.isClaimedBy(node.other())
        && !(isMarked && protocol.has(Guard.MARKED_PRIMARY_IS_NOT_ADOPTED))) {
      add(node, "is found promoted by a probe", state.withClaim(new Claim(node, true)));
    }
  }

  private void addWriteBack(Node node) {
    Write saved = state.server(node).agent().writeBack();
    if (saved != null) {
      Version version =
          protocol.has(Guard.WRITE_BACK_NAMES_PROMOTION) ? saved.version() : state.version();
      State sent = send(new Write(node, version, saved.marks(), false));
      add(
          node,
          "sends the former marks in a demotion",
          sent.withAgent(node, it -> it.withWriteBack(null)));
    }
  }

  /** Adds the next step of an operation. It leads to null if it must wait, or is refused. */
  private void addNextStep(Node node) {
    Server server = state.server(node);
    Agent agent = server.agent();
    Step step = agent.steps().get(0);
    State after =
        switch (step) {
          case READ_RECORD ->
              state.marks().includes(node) ? null : state.withAgent(node, this::readRecord);
          case WRITE_MARK -> sendMark(node, agent);
          case WRITE_NO_MARKS -> send(new Write(node, agent.version(), Marks.NOBODY, false));
          case AWAIT_WRITE -> null;
          case TURN_WAITING_OFF -> requestWaiting(node, false);
          case TURN_WAITING_ON -> requestWaiting(node, true);
          case CONFIRM_WAITING -> isWaitingConfirmed(server) ? state : null;
          case READ_POSITION ->
              server.isPrimary()
                  ? state.withAgent(node, it -> it.withPosition(server.hasCommit()))
                  : null;
          case AWAIT_FLUSH -> hasFlushed(node.other(), agent) ? state : null;
          case SAVE_FORMER_MARKS -> state.withAgent(node, it -> saveFormerMarks(node, it));
          case PROMOTE_SERVER ->
              server.isStandby() ? state.with(node, it -> it.with(Mode.PRIMARY)) : null;
          case COMPLETE_PROMOTION ->
              state.withClaim(new Claim(node, true)).withAgent(node, it -> it.withWriteBack(null));
        };
    if (after != null) {
      add(node, step, after.withAgent(node, Agent::advance));
    }
    if (step == Step.WRITE_NO_MARKS) {
      // After the parameter is removed, the return ends by deleting the record.
      State sent = send(new Write(node, agent.version(), Marks.NO_RECORD, false));
      add(node, "sends a deletion", sent.withAgent(node, Agent::advance));
    }
    if (step == Step.READ_RECORD) {
      // Any other outdated answer only leads to a write that is rejected.
      add(
          node,
          "reads a state without the record in an election",
          state.withAgent(node, Agent::advance));
    }
  }

  /** Keeps the marks only if a later step depends on them, which saves many states. */
  private Agent readRecord(Agent agent) {
    boolean needsMarks =
        agent.steps().contains(Step.SAVE_FORMER_MARKS)
            || !protocol.has(Guard.UNCHANGED_MARK_IS_WRITTEN);
    return agent.withRecord(state.version(), needsMarks ? state.marks() : Marks.NO_RECORD);
  }

  private boolean isWaitingConfirmed(Server server) {
    return server.isPrimary()
        && server.waiting().isInForce()
        && (server.waiting().isLoaded() || !protocol.has(Guard.CONFIRMATION_AWAITS_RELOAD));
  }

  private boolean hasFlushed(Node standby, Agent primary) {
    return isStreamingTo(standby) && (state.server(standby).hasCommit() || !primary.awaitsCommit());
  }

  private static Agent saveFormerMarks(Node node, Agent agent) {
    Write writeBack = new Write(node, agent.version(), agent.marks(), false);
    return agent
        .withRecord(Version.NONE, Marks.NO_RECORD)
        .withWriteBack(agent.version() == Version.NONE ? null : writeBack);
  }

  private State sendMark(Node node, Agent agent) {
    Marks marks = Marks.only(node.other());
    boolean isSkipped =
        agent.version() == Version.NONE
            || (agent.marks() == marks && !protocol.has(Guard.UNCHANGED_MARK_IS_WRITTEN));
    return isSkipped
        ? state.withAgent(node, Agent::advance)
        : send(new Write(node, agent.version(), marks, false));
  }

  private State send(Write write) {
    return canEverApply(write) ? state.withWrite(write) : state;
  }

  private boolean canEverApply(Write write) {
    return write.version() != Version.FORMER || !protocol.has(Guard.VERSION_CHECK);
  }

  private void addArrival(Write write) {
    if (!write.isAdmitted()) {
      if (mayWrite(write.writer()) || !protocol.has(Guard.ROLE_CHECK)) {
        add(write, "is admitted by the leader", state.withWrite(write.admitted()));
      }
    } else if (write.version() == state.version() || !protocol.has(Guard.VERSION_CHECK)) {
      State applied = replaceRecord(write.marks());
      add(write, "is dropped in an election", state.withWrite(null));
      add(write, "is applied, but not confirmed", applied);
      if (isAwaited(write)) {
        add(
            write,
            "is applied and confirmed",
            applied.withAgent(
                write.writer(), it -> it.withRecord(applied.version(), it.marks()).advance()));
      }
    }
  }

  private boolean mayWrite(Node node) {
    return new Claim(node, true).equals(state.claim())
        || (state.isClaimedBy(node) && !state.marks().includes(node));
  }

  private boolean isAwaited(Write write) {
    Agent agent = state.server(write.writer()).agent();
    return !agent.isIdle()
        && agent.steps().get(0) == Step.AWAIT_WRITE
        && agent.version() == write.version();
  }

  /** Returns the state with other marks, and with a version that nobody has read. */
  private State replaceRecord(Marks marks) {
    Write repeated = state.write() == null ? null : state.write().afterChange();
    return state
        .with(marks)
        .withAgent(Node.A, this::outdate)
        .withAgent(Node.B, this::outdate)
        .withWrite(repeated != null && canEverApply(repeated) ? repeated : null);
  }

  private Agent outdate(Agent agent) {
    Agent outdated = agent.withRecord(agent.version().afterChange(), agent.marks());
    boolean isWriteBackFutile =
        protocol.has(Guard.WRITE_BACK_NAMES_PROMOTION) && protocol.has(Guard.VERSION_CHECK);
    return isWriteBackFutile ? outdated.withWriteBack(null) : outdated;
  }
}
