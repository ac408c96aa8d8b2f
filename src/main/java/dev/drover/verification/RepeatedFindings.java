package dev.drover.verification;

import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ClusterProblem;
import java.time.Instant;
import java.util.Set;

/** The findings that the status repeats as problems of the same id. */
public final class RepeatedFindings {
  private static final Set<String> OF_DISKS =
      Set.of("disk-mounted-at-boot", "drbd-without-fencing");

  private RepeatedFindings() {}

  /** Whether a problem repeats a finding that the configuration suppresses. */
  public static boolean isSuppressed(
      ClusterProblem problem, Configuration configuration, Instant now) {
    return (SignerChecks.IDS.contains(problem.id()) || OF_DISKS.contains(problem.id()))
        && Suppression.allOf(configuration, now).stream()
            .anyMatch(suppression -> suppression.covers(problem.id(), problem.subject()));
  }
}
