package dev.drover.daemon.rules;

/** Says where rules come from, which determines how strictly they are checked. */
public enum RulesOrigin {
  /** An operator wants the cluster to accept the rules. */
  NEW,

  /** A cluster has accepted the rules before, perhaps with an earlier release. */
  STORED
}
