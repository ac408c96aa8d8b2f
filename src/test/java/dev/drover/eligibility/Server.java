package dev.drover.eligibility;

/**
 * A PostgreSQL server with its agent.
 *
 * @param isOpen whether it can acknowledge commits and feed a standby. Until its agent opens it, a
 *     server waits for a standby with an impossible name.
 * @param isAhead whether its data is on a later timeline than that of the other server
 */
record Server(
    Mode mode, Commit commit, Waiting waiting, boolean isOpen, boolean isAhead, Agent agent) {
  static final Server NEW =
      new Server(Mode.STANDBY, Commit.MISSING, Waiting.ON, false, false, Agent.IDLE);

  /** A stopped standby is one that makes no move. */
  enum Mode {
    STANDBY,
    PRIMARY,
    STOPPED_PRIMARY
  }

  enum Commit {
    MISSING,
    /** The commit is on the disk, and its client waits for the acknowledgement. */
    PENDING,
    STORED
  }

  /** Whether commits wait for the standby: by the file, by its last reload, and in fact. */
  record Waiting(boolean isRequested, boolean isLoaded, boolean isInForce) {
    static final Waiting ON = new Waiting(true, true, true);
    static final Waiting OFF = new Waiting(false, false, false);

    Waiting request(boolean isOn) {
      return new Waiting(isOn, isLoaded, isInForce);
    }

    /** Completes the reload that has begun, or else begins one. */
    Waiting advance() {
      return isLoaded == isInForce
          ? new Waiting(isRequested, isRequested, isInForce)
          : new Waiting(isRequested, isLoaded, isLoaded);
    }

    Waiting afterRestart() {
      return isRequested ? ON : OFF;
    }
  }

  boolean isPrimary() {
    return mode == Mode.PRIMARY;
  }

  boolean isStandby() {
    return mode == Mode.STANDBY;
  }

  boolean hasCommit() {
    return commit != Commit.MISSING;
  }

  /** Whether this server is on the other's timeline, and has at least its WAL. */
  boolean contains(Server other) {
    return isAhead == other.isAhead && (hasCommit() || !other.hasCommit());
  }

  /** Returns the server after a stop or start, which ends the connection of a waiting client. */
  Server restartedAs(Mode changed) {
    return with(changed)
        .with(hasCommit() ? Commit.STORED : Commit.MISSING)
        .with(waiting.afterRestart());
  }

  Server crashed() {
    return isStandby() ? this : restartedAs(Mode.STOPPED_PRIMARY);
  }

  Server opened() {
    return new Server(mode, commit, waiting, true, isAhead, agent);
  }

  Server closed() {
    return new Server(mode, commit, Waiting.ON, false, isAhead, agent);
  }

  Server withLead(boolean hasLaterTimeline) {
    return new Server(mode, commit, waiting, isOpen, hasLaterTimeline, agent);
  }

  Server with(Mode changed) {
    return new Server(changed, commit, waiting, isOpen, isAhead, agent);
  }

  Server with(Commit changed) {
    return new Server(mode, changed, waiting, isOpen, isAhead, agent);
  }

  Server with(Waiting changed) {
    return new Server(mode, commit, changed, isOpen, isAhead, agent);
  }

  Server with(Agent changed) {
    return new Server(mode, commit, waiting, isOpen, isAhead, changed);
  }
}
