package dev.drover.daemon.simulation;

import java.util.Set;
import java.util.stream.Stream;

/**
 * An optional part of generated stories. Mixes can be combined. Each draws from random numbers of
 * its own, so that a story without it stays the same.
 */
public enum Mix {
  /** Remote and guest nodes: see {@link RemoteMix}. */
  REMOTE(RemoteMix.FEATURES),
  /** Changes of nodes: see {@link MembersMix}. */
  MEMBERS(MembersMix.FEATURES),
  /** Watchdog levels, dead devices and requests for fencing: see {@link FencingMix}. */
  FENCING(Set.of(Setup.Feature.WATCHDOG_LEVEL)),
  /** Starts of {@code web} from outside the cluster: see {@link ForeignStartMix}. */
  FOREIGN(Set.of(Setup.Feature.UNIT, Setup.Feature.GUARDED_UNIT)),
  /** Pairs that take over without fencing: see {@link TwiceMix}. */
  TWICE(Set.of(Setup.Feature.SAFE_TWICE)),
  /** Validators with a handover, halts, lag and inexact clocks: see {@link SignerMix}. */
  SIGNER(Set.of(Setup.Feature.ANY_FAULTS, Setup.Feature.NO_HANDOVER)),
  /** The same with clocks that are up to an hour wrong: see {@link WrongClocks}. */
  CLOCKS(Set.of()),
  /** Saturated disks and slow restarts: see {@link SlowMix}. */
  SLOW(Set.of()),

  /** Fencing devices that act late, and a fencing delay for each pair. */
  LATE(Set.of(Setup.Feature.LATE_DEVICE)),
  /** The warm-up of decisions and commits. */
  WARM(Set.of(Setup.Feature.WARM_UP)),
  /** A node timeout of 20 s. */
  PATIENCE(Set.of(Setup.Feature.NODE_TIMEOUT)),
  /** Health checks and role commands: see {@link SimulatedRequests}. */
  CHECKS(Set.of(Setup.Feature.CHECKS, Setup.Feature.READY_SPARES));

  /** The features that only this mix draws. */
  @SuppressWarnings("ImmutableEnumChecker")
  private final Set<Setup.Feature> features;

  Mix(Set<Setup.Feature> features) {
    this.features = features;
  }

  /** Whether only a mix draws a feature. */
  static boolean isOptional(Setup.Feature feature) {
    return Stream.of(values()).anyMatch(mix -> mix.features.contains(feature));
  }
}
