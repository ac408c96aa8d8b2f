package dev.drover.executor.systemd;

import dev.drover.executor.container.ContainerClient;

/** How the container clients of a service have ended, and what that proves without the engine. */
enum ClientEnd {
  /** No client has run. */
  NEVER_RAN,
  /** systemd has stopped the service, and a stop command that can fail has succeeded. */
  CONFIRMED,
  /** systemd has asked the clients to end, and they have. */
  ASKED,
  /** The clients have died, or systemd had to kill them. */
  UNEXPLAINED;

  /** Judges a service that does not run by what systemd remembers. */
  static ClientEnd of(ServiceState service, UnitRun run) {
    if (service.hasEndedAsAsked()) {
      return service.haveStopCommandsSucceeded() ? CONFIRMED : ASKED;
    }
    boolean hasNeverRun =
        run.isSameStart(service)
            && service.hasMainCommandNotRun()
            && (run.setupError() != 0 || !UnitContainers.startsBeforeMainCommand(service));
    return hasNeverRun ? NEVER_RAN : UNEXPLAINED;
  }

  /**
   * Judges a service whose main process ran until Drover stopped it.
   *
   * @param wasActive whether systemd has run the stop commands
   */
  static ClientEnd afterStop(ServiceState service, boolean wasActive) {
    if (service.wasContainerAbandoned()) {
      return UNEXPLAINED;
    }
    // systemd forgets the exit codes of an inactive unit, but a failure would have left it failed.
    boolean isClean =
        wasActive && service.status().isInactive() && service.hasStopCommandThatCanFail();
    return isClean || service.haveStopCommandsSucceeded() ? CONFIRMED : ASKED;
  }

  /** Checks whether the container of a client may still run unless its engine says otherwise. */
  boolean needsAnswerAbout(ContainerClient client) {
    return this == UNEXPLAINED || (this == ASKED && !client.forwardsSignals());
  }

  /**
   * Checks whether the engine is asked about a client. It is not asked about a container without a
   * name that has received the signal: the answer could be about another one.
   */
  boolean asksAbout(ContainerClient client) {
    return this == UNEXPLAINED || client.isIdentified() || !client.forwardsSignals();
  }
}
