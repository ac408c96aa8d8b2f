package dev.drover.model.fact;

/** Lists what a node examines before it has to take over. */
public enum ExaminationKind {
  /** A systemd unit, with its programs and required files. */
  UNIT,
  /** The file of an OCF agent or init script. */
  AGENT,
  /** The action {@code validate-all} of an OCF agent. */
  VALIDATION,
  /** The engine and the file of a Compose project. */
  COMPOSE,
  /** The directory in which a signer's unit or project would open its database. */
  DATABASE,
  /** The free space in a signer's data directory. */
  SPACE,
  /** The restart policies in the Compose files of a signer's unit or project. */
  RESTART_POLICY,
  /** The mounts of a Compose project, which must not depend on the home or working directory. */
  MOUNTS,
  /** The entries of {@code /etc/fstab} for a file system that only one node may mount. */
  FSTAB,
  /** The settings with which DRBD keeps an outdated disk from being promoted. */
  DRBD,
  /** The secret files that a resource's parameters and checks name. */
  SECRETS,
  /** A configured check that belongs to no monitor. */
  CHECK,
  /** A fencing device's answer about the power of another node. */
  FENCING,
  /** The {@code reach} addresses of a member of a pair. */
  REACH;

  /** Whether this concerns a service, and not the way to fencing. */
  public boolean concernsService() {
    return this != FENCING && this != REACH;
  }
}
