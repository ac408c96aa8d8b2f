package dev.drover.daemon.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Plays any faults in a cluster with a signer, and checks by the votes that signing resumes
 * whenever all faults have ended. The operator only cleans up failures, and never skips a wait.
 */
final class SigningCheck {
  /** By this time after a fault, timeouts have expired, and fenced machines are back. */
  private static final long CLEANUP_MILLIS = 80_000;

  private static final long RESUMPTION_MILLIS = 150_000;

  /** A story ends when the signer has voted at every height for so long after the last fault. */
  private static final long STEADY_MILLIS = 30_000;

  /** Wrong clocks may lengthen a wait by hours. A story follows it only for so long. */
  private static final long MAX_LENGTHENING_MILLIS = 400_000;

  private final SimulatedCluster cluster;
  private final SignerSettings signer;
  private long faultsEndMillis;

  /** How much the wrong clocks so far may have lengthened a wait. */
  private long clockErrorMillis;

  private long missedVoteMillis;
  private boolean hasCleanedUp;

  SigningCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.signer = cluster.setup.signer().orElseThrow();
  }

  void play(List<Step> steps) {
    cluster.boot();
    cluster.faults.listener = (step, machine) -> stepBegins(step);
    steps.forEach(cluster.faults::schedule);
    cluster.time.every(Duration.ofMillis(500), this::observe);
    if (!cluster.time.runUntil(() -> isSteady() || waitsOutWrongClocks(), Duration.ofHours(1))) {
      cluster.violate(Violation.Guarantee.SIGNING_RESUMES, "the cluster does not come to rest");
    }
  }

  /** Whether a log line reports the validator's key in another client, which no step causes. */
  static boolean reportsMisplacedKey(String line) {
    return line.contains("answers with the validator's key")
        || line.contains("another signer was detected");
  }

  private void stepBegins(Step step) {
    faultsEndMillis = Math.max(faultsEndMillis, cluster.time.millis() + step.durationMillis());
    hasCleanedUp = false;
    if (step.kind() == Step.Kind.WRONG_CLOCK) {
      clockErrorMillis += Math.abs(Long.parseLong(step.argument())) * 1000;
    }
  }

  private boolean isSteady() {
    return cluster.faults.isFinished()
        && cluster.time.millis() > Math.max(faultsEndMillis, missedVoteMillis) + STEADY_MILLIS;
  }

  private boolean waitsOutWrongClocks() {
    return cluster.faults.isFinished()
        && clockErrorMillis > MAX_LENGTHENING_MILLIS
        && missedVoteMillis > faultsEndMillis + MAX_LENGTHENING_MILLIS;
  }

  private void observe() {
    cluster.machines().stream()
        .filter(machine -> machine.signer.canSign())
        .forEach(machine -> cluster.setHost(machine.name));
    if (cluster.votes.hasVoteAt(cluster.chain.tip() + 1)) {
      return;
    }
    missedVoteMillis = cluster.time.millis();
    long quietMillis = missedVoteMillis - faultsEndMillis;
    if (quietMillis > RESUMPTION_MILLIS + signer.maxWait().toMillis() + clockErrorMillis) {
      cluster.violate(
          Violation.Guarantee.SIGNING_RESUMES,
          "nobody votes, although the last fault ended %d s ago".formatted(quietMillis / 1000));
    } else if (quietMillis > CLEANUP_MILLIS && !hasCleanedUp) {
      hasCleanedUp = true;
      cluster.failedServices.stream()
          .sorted()
          .forEach(service -> cluster.operator.insist("cleanup", Map.of("resource", service)));
    }
  }
}
