package dev.drover.model.plan;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ExaminationFault;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.NoticeKind;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds the faults that examinations have found, with what the rules conclude from each. */
public record JudgedExaminations(List<JudgedFault> faults) {
  public static final JudgedExaminations NONE = new JudgedExaminations(List.of());

  /**
   * A fault on a node. Rules of a release without examinations conclude nothing from it.
   *
   * @param node the node's name
   * @param isObstacle whether it counts against readiness and planned moves
   * @param isProblem whether the status lists it
   * @param excuse why it is no fault; null if no rule says so
   */
  public record JudgedFault(
      String node,
      ExaminationFault fault,
      boolean isObstacle,
      boolean isProblem,
      @Nullable String excuse) {
    public ExaminationSubject subject() {
      return fault.subject();
    }

    /** Returns the fault as a problem of the status. */
    public ClusterProblem toProblem() {
      String cause = describe();
      String resource = subject().resource();
      if (fault.is(NoticeKind.OUTAGE)) {
        return ClusterProblem.error(
            ProblemId.RESOURCE_NOT_SERVING, resource, cause, RemedyKind.REMOVE_CAUSE.of(resource));
      }
      if (fault.is(NoticeKind.SWITCHOVER_OBSTACLE)) {
        return ClusterProblem.warning(
            ProblemId.SWITCHOVER_OBSTACLE,
            resource,
            cause,
            RemedyKind.REMOVE_SWITCHOVER_OBSTACLE.of());
      }
      if (fault.isNotice()) {
        return switch (subject().kind()) {
          case RESTART_POLICY ->
              ClusterProblem.warning(
                  ProblemId.SIGNER_WITH_RESTART_POLICY,
                  resource,
                  cause,
                  RemedyKind.REMOVE_RESTART_POLICY.of(node));
          case MOUNTS ->
              ClusterProblem.warning(
                  ProblemId.MOUNT_DEPENDS_ON_SHELL,
                  resource,
                  cause,
                  RemedyKind.STATE_MOUNTED_PATH.of(node));
          case FSTAB ->
              ClusterProblem.warning(
                  ProblemId.DISK_MOUNTED_AT_BOOT,
                  resource,
                  cause,
                  RemedyKind.REMOVE_FSTAB_ENTRY.of(node));
          case DRBD ->
              ClusterProblem.warning(
                  ProblemId.DRBD_WITHOUT_FENCING,
                  resource,
                  cause,
                  RemedyKind.ADD_DRBD_FENCING.of(node));
          default ->
              ClusterProblem.warning(ProblemId.EXAMINATION_NOTICE, resource, cause, Remedy.NONE);
        };
      }
      Remedy remedy =
          subject().kind() == ExaminationKind.FENCING
              ? RemedyKind.REPAIR_EXAMINED_DEVICE.of(resource)
              : RemedyKind.REPAIR_EXAMINED.of(node);
      return ClusterProblem.warning(
          ProblemId.EXAMINATION_FAILED, resource.isEmpty() ? node : resource, cause, remedy);
    }

    /** Describes the fault in a sentence without a full stop. */
    public String describe() {
      ExaminationSubject subject = subject();
      if (fault.is(NoticeKind.OUTAGE)) {
        return "%s runs on %s, but does not serve: %s"
            .formatted(subject.resource(), node, fault.describe());
      }
      if (fault.is(NoticeKind.SWITCHOVER_OBSTACLE)) {
        return "%s on %s is not ready for a switchover: %s"
            .formatted(subject.resource(), node, fault.describe());
      }
      if (fault.isNotice()) {
        String meaning =
            switch (subject.kind()) {
              case RESTART_POLICY ->
                  "can come back at boot and sign twice, because of its Compose file";
              case MOUNTS ->
                  "has a mount that depends on `~`, HOME or PWD, which Drover does not set";
              case FSTAB -> "can be mounted at boot while another node uses it";
              case DRBD -> "can be promoted although it has missed writes";
              default -> "needs attention";
            };
        return "%s on %s %s: %s".formatted(subject.resource(), node, meaning, fault.describe());
      }
      String consequence =
          switch (subject.kind()) {
            case FENCING ->
                "could not fence %s with %s".formatted(subject.name(), subject.resource());
            case REACH -> "would not take over";
            case SPACE -> "lacks space for " + subject.resource();
            default -> "is not ready for " + subject.resource();
          };
      return "%s %s: %s".formatted(node, consequence, fault.describe());
    }
  }

  /** Finds the conclusions about a fault; empty if the decision did not know it. */
  public Optional<JudgedFault> find(String node, ExaminationFault fault) {
    return faults.stream()
        .filter(each -> each.node.equals(node) && each.fault.equals(fault))
        .findFirst();
  }

  /** Returns the faults that the status lists. */
  public List<ClusterProblem> problems() {
    return faults.stream().filter(JudgedFault::isProblem).map(JudgedFault::toProblem).toList();
  }

  /** Returns the faults on a node that count against readiness. */
  public Stream<JudgedFault> obstaclesOn(String node) {
    return faults.stream().filter(each -> each.isObstacle && each.node.equals(node));
  }

  /** Returns the outages and the obstacles to a switchover that the serving instances report. */
  public Stream<JudgedFault> reportsOnServing() {
    return faults.stream().filter(each -> each.isProblem && each.fault.concernsServing());
  }

  /**
   * Returns the faults with no such report as a problem whose instance does not serve. An
   * examination may be older than a demotion.
   *
   * @param serves tests the names of a primitive and a node
   */
  JudgedExaminations withReportsOnlyOf(BiPredicate<String, String> serves) {
    return new JudgedExaminations(
        faults.stream()
            .map(each ->
                each.fault.concernsServing() && !serves.test(each.subject().resource(), each.node)
                    ? new JudgedFault(each.node, each.fault, false, false, each.excuse)
                    : each)
            .toList());
  }
}
