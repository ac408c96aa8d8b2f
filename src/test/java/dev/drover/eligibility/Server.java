package dev.drover.eligibility;

/** A PostgreSQL server with its agent. */
record Server(Mode mode, Commit commit, Waiting waiting, Agent agent) {
  static final Server NEW = new Server(Mode.STANDBY, Commit.MISSING, Waiting.ON, Agent.IDLE);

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

  /** Returns the server after a stop or start, which ends the connection of a waiting client. */
  Server restartedAs(Mode changed) {
    return new Server(
        changed, hasCommit() ? Commit.STORED : Commit.MISSING, waiting.afterRestart(), agent);
  }

  Server crashed() {
    return isStandby() ? this : restartedAs(Mode.STOPPED_PRIMARY);
  }

  Server with(Mode changed) {
    return new Server(changed, commit, waiting, agent);
  }

  Server with(Commit changed) {
    return new Server(mode, changed, waiting, agent);
  }

  Server with(Waiting changed) {
    return new Server(mode, commit, changed, agent);
  }

  Server with(Agent changed) {
    return new Server(mode, commit, waiting, changed);
  }
}
