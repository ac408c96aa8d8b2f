package dev.drover.analysis.diagnosis;

import dev.drover.analysis.observation.HealthReports;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.protocol.DiskProblem;
import dev.drover.protocol.SyncTimes;
import dev.drover.transport.peer.SiteConfiguration;
import java.util.ArrayList;
import java.util.List;

/**
 * Describes disks that are slow or have failed, a log that commits nothing, and daemons that keep
 * restarting or do not report.
 */
public final class HealthProblems {
  /** Far longer than a commit or an election takes. */
  private static final int MAX_SECONDS_WITHOUT_COMMIT = 10;

  private HealthProblems() {}

  /** Returns the problems that this member knows. On the event loop only. */
  public static List<ClusterProblem> find(
      SiteConfiguration site, HealthReports health, boolean isLeader) {
    List<ClusterProblem> problems = new ArrayList<>();
    for (SiteConfiguration.Member member : site.members()) {
      DiskProblem problem = health.problemOf(member.name());
      if (problem != null) {
        problems.add(ofDisk(member.name(), problem));
      } else {
        health
            .syncTimesOf(member.name())
            .filter(SyncTimes::areSlow)
            .ifPresent(times -> problems.add(ofSlowDisk(member.name(), times)));
      }
    }
    if (isLeader
        && health.secondsWithoutCommit()
            > MAX_SECONDS_WITHOUT_COMMIT + health.electionDelay().toSeconds()) {
      problems.add(
          ClusterProblem.error(
              ProblemId.STATE_NOT_STORED,
              ClusterProblem.CLUSTER,
              "Too few members can store the cluster state: no node is fenced, and no service is started, moved or recovered, until more members are back or their disks work",
              Remedy.NONE));
    }
    health.restartingNodes().forEach(node -> problems.add(ofRestarts(node)));
    return problems;
  }

  /** Returns the problem of a pair without fencing, whose other member answers but cannot work. */
  public static List<ClusterProblem> findUnfencedPartner(
      SiteConfiguration site, HealthReports health, Configuration configuration) {
    if (site.members().size() != 2 || !SafeToRunTwice.isFencingDisabled(configuration)) {
      return List.of();
    }
    return site.memberNames().stream()
        .filter(member -> !member.equals(site.node()))
        .filter(member -> health.isFaulty(member) || blocksVote(health, member, configuration))
        .map(member ->
            ClusterProblem.error(
                ProblemId.NODE_UNFENCED,
                ClusterProblem.CLUSTER,
                "%s does not work, and cannot be fenced: no service is started, moved or recovered until it works or has given up its vote"
                    .formatted(member),
                RemedyKind.RETURN_OR_CONFIRM.of(member)))
        .toList();
  }

  private static boolean blocksVote(
      HealthReports health, String member, Configuration configuration) {
    DiskProblem problem = health.problemOf(member);
    return problem != null && problem.hasLasted() && !SafeToRunTwice.permitsTakeover(configuration);
  }

  private static ClusterProblem ofDisk(String member, DiskProblem problem) {
    return ClusterProblem.error(
        ProblemId.DISK_FAILED,
        member,
        "%s. It stores no cluster state, and takes part again when its disk works"
            .formatted(problem.describe(member)),
        problem.error() == null
            ? RemedyKind.READ_KERNEL_LOG.of(member)
            : RemedyKind.SHOW_MOUNT.of(member, problem.folder()));
  }

  private static ClusterProblem ofSlowDisk(String member, SyncTimes times) {
    return ClusterProblem.warning(
        ProblemId.DISK_SLOW,
        member,
        "The disk of %s is slow: a sync to %s takes %d ms, which delays elections and failovers. Reduce its load, or give that directory a disk of its own"
            .formatted(member, times.folder(), times.typicalMillis()),
        RemedyKind.SHOW_DISK_LOAD.of(member));
  }

  /** Returns the problem of a reachable node that has sent no report to the leader. */
  public static ClusterProblem ofMissingReport(String node) {
    return ClusterProblem.error(
        ProblemId.NODE_SILENT,
        node,
        "%s is reachable, but its daemon does not report to the leader: its services are shown as they were last known, and are not recovered if they fail. Its disk may hang"
            .formatted(node),
        RemedyKind.READ_LOG.of(node));
  }

  private static ClusterProblem ofRestarts(String node) {
    return ClusterProblem.error(
        ProblemId.DAEMON_RESTARTING,
        node,
        "The daemon of %s keeps restarting: it has exited at least three times in five minutes"
            .formatted(node),
        RemedyKind.READ_LOG.of(node));
  }
}
