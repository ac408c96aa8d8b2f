package dev.drover.daemon.diagnosis;

import dev.drover.controller.EventLine;
import dev.drover.format.ShellCommand;
import dev.drover.format.report.AssessmentReport;
import dev.drover.format.report.ClusterStatusData.FailCountEntry;
import dev.drover.format.report.FailedOperation;
import dev.drover.model.AgentId;
import dev.drover.model.Grouping;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.status.ClusterProblem;
import dev.drover.model.status.DoubleRuns;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.task.Task;
import dev.drover.protocol.OperationAssignment;
import dev.drover.state.PlannedOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds resources that failed, are blocked, are not managed, or do not run although they should.
 */
final class ResourceProblems extends ProblemSearch {

  private final Decision decision;

  /** The names of resources with a reported failure, without instance number. */
  private final Set<String> failedResources = new HashSet<>();

  /** The failed checks that no pass has followed, of the resources that are not reported yet. */
  private final Map<String, SortedMap<String, Instant>> checkFailures;

  /** Null until it is needed, because it takes a further decision. */
  private @Nullable Map<String, String> stopReasons;

  ResourceProblems(ClusterObservation observation) {
    super(observation);
    this.decision = observation.decision();
    this.checkFailures = ServiceHealth.findFailures(observation);
    checkFailures.values().removeIf(Map::isEmpty);
  }

  List<ClusterProblem> find() {
    SignerConflict.underPresentNames(observation.state()).forEach(this::addSignerConflict);
    decision.executionPolicy().timedWaits().conditions().stream()
        .filter(DoubleRuns::isDoubleRun)
        .map(condition -> InstanceName.primitiveOf(condition.subject()))
        .distinct()
        .sorted()
        .forEach(this::addDoubleRun);
    FailedOperation.of(observation.state().status()).stream()
        .filter(failed -> !waitsForItsNode(failed.resource()))
        .collect(Grouping.by(ResourceProblems::failureKey))
        .values()
        .forEach(this::addFailure);
    checkFailures.forEach(this::addUnhealthy);
    observation.overdueOperations().forEach(this::addOverdue);
    observation.slowOperations().forEach(slow -> addWaitForProbe(slow.operation()));
    addWaitForGuests();
    boolean isManaged = decision.assessment().management() == ManagementMode.NORMAL;
    for (ResourceAssessment root : decision.assessment().resources()) {
      root.primitives().filter(ResourceAssessment::blocked).forEach(this::addBlocked);
      if (isManaged) {
        addUnmanaged(root);
      }
      if (isManaged
          && decision.assessment().quorate()
          && !observation.isGuest(root.id())
          && !waitsForItsNode(root.id())
          && !awaitsBlock(root)) {
        addStopped(root);
        addWaitingStart(root);
        addMissingPromotion(root);
      }
    }
    return problems;
  }

  /**
   * Whether a resource has a signer that has ended, whose wait {@link HandoverProblems} reports.
   */
  private boolean awaitsBlock(ResourceAssessment root) {
    return decision.executionPolicy().timedWaits().handovers().stream()
        .filter(wait -> wait.endedAt() != null)
        .anyMatch(
            wait -> root.primitives().anyMatch(each -> each.baseName().equals(wait.resource())));
  }

  private void addDoubleRun(String name) {
    failedResources.add(name);
    error(
        name,
        "%s was active on several nodes, and stays stopped until you clean it up (multiple-active=stop_only). Find out what started it twice."
            .formatted(name),
        "drover resource cleanup " + ShellCommand.quote(name));
  }

  private void addSignerConflict(SignerConflict conflict) {
    String name = conflict.resource();
    if (!primitivesNamed(name).allMatch(ResourceAssessment::removed)) {
      failedResources.add(name);
      error(
          name,
          "%s detected another signer with its key, and exited on %s at %s. It signs nowhere until you clean it up. Find and stop the other signer first."
              .formatted(
                  name,
                  conflict.node(),
                  AssessmentReport.date(Instant.ofEpochMilli(conflict.time()))),
          "drover resource cleanup " + ShellCommand.quote(name));
    }
  }

  /** Whether a resource is the connection to a remote node that is reported as missing. */
  private boolean waitsForItsNode(String resource) {
    return observation.state().status().findNode(resource).stream()
        .flatMap(node -> Stream.ofNullable(node.session()))
        .anyMatch(session -> !session.isUp() && !observation.isGuest(resource));
  }

  /** Adds the services that are down until a guest node has booted, which can take minutes. */
  private void addWaitForGuests() {
    for (Action action : decision.transition().executedActions()) {
      String node = action.node();
      if (action.task() == Task.START && node != null && observation.isGuestThatIsDown(node)) {
        String name = InstanceName.primitiveOf(String.valueOf(action.resource()));
        if (primitivesNamed(name).noneMatch(each -> each.role().isActive())) {
          String text = "%s does not run yet: it starts on %s when that guest node has booted.";
          warning(name, text.formatted(name, node), null);
        }
      }
    }
  }

  /** Adds a service that is down until a probe has ended. */
  private void addWaitForProbe(PlannedOperation operation) {
    String name = InstanceName.primitiveOf(operation.entry().resource());
    if (operation.entry().task() == Task.MONITOR
        && operation.entry().intervalMs() == 0
        && primitivesNamed(name).noneMatch(primitive -> primitive.role().isActive())
        && primitivesNamed(name).anyMatch(ResourceProblems::shouldRun)) {
      warning(
          name,
          "%s is not known to run, and cannot start until its probe on %s has a result."
              .formatted(name, operation.node()),
          ShellCommand.onNode(operation.node(), "journalctl -u drover"));
    }
  }

  /** Adds a service that is down, and whose start comes after other actions. */
  private void addWaitingStart(ResourceAssessment root) {
    root.primitives()
        .filter(each -> shouldRun(each) && !each.role().isActive() && !isStoppedAgainstWill(each))
        .map(ResourceAssessment::baseName)
        .filter(
            name ->
                root.primitives()
                    .noneMatch(each -> each.baseName().equals(name) && each.role().isActive()))
        .findFirst()
        .filter(name -> problems.stream().noneMatch(problem -> problem.subject().equals(name)))
        .ifPresent(
            name ->
                warning(
                    name,
                    name + " is not known to run yet: it waits for other actions.",
                    "drover why " + ShellCommand.quote(name)));
  }

  private void addMissingPromotion(ResourceAssessment root) {
    if (root.primitives().anyMatch(ResourceProblems::isPromotionCandidate)) {
      String command = "drover why " + ShellCommand.quote(root.id());
      decision.explanation().stoppedResources().stream()
          .filter(each -> each.lacksPromotion() && !each.isStarting())
          .filter(each -> each.name().equals(root.id()))
          .forEach(each -> error(root.id(), each.sentence(), command));
    }
  }

  private static boolean isPromotionCandidate(ResourceAssessment each) {
    return shouldRun(each) && each.role() == Role.UNPROMOTED && each.targetRole() != each.role();
  }

  private void addOverdue(OperationAssignment assignment) {
    PlannedOperation operation = assignment.operation();
    error(
        InstanceName.primitiveOf(operation.entry().resource()),
        "%s is overdue: there is no result after its timeout of %d s, and the actions that follow it wait."
            .formatted(
                EventLine.subject(operation),
                Duration.ofMillis(assignment.call().timeoutMs()).toSeconds()),
        ShellCommand.onNode(operation.node(), "journalctl -u drover"));
  }

  /** Adds a failure that a resource had on one or more nodes. */
  private void addFailure(List<FailedOperation> sameFailure) {
    FailedOperation failed = sameFailure.get(0);
    String name = InstanceName.primitiveOf(failed.resource());
    boolean isRemoved = primitivesNamed(name).allMatch(ResourceAssessment::removed);
    if (isRemoved && failed.operation() != Task.STOP) {
      return; // nobody needs it
    }
    failedResources.add(name);
    boolean isBlocked = primitivesNamed(name).anyMatch(ResourceAssessment::blocked);
    boolean isStopped = primitivesNamed(name).allMatch(this::isStoppedAgainstWill);
    String consequence = name;
    if (isBlocked) {
      consequence += " is blocked until you clean it up: it";
    } else if (isStopped) {
      consequence += " does not run: it";
    }
    String nodes =
        ClusterObservation.join(sameFailure.stream().map(FailedOperation::node).sorted().toList());
    String time =
        sameFailure.stream()
            .map(FailedOperation::at)
            .filter(Objects::nonNull)
            .max(Comparator.naturalOrder())
            .map(latest -> " at " + AssessmentReport.date(latest))
            .orElse("");
    boolean isUnhealthy = failed.intervalMs() > 0 && checkFailures.remove(name) != null;
    String text =
        "%s %s on %s%s: %s."
                .formatted(consequence, whatFailed(failed), nodes, time, reason(failed.result()))
            + (isUnhealthy ? " Its health checks have not passed since." : "")
            + describeFailCount(name);
    // A cleanup does not heal a service that runs and fails its checks.
    String remedy = isUnhealthy && !isBlocked && !isStopped ? "check" : "cleanup";
    // A cleanup would cancel the fencing, which is the recovery from that failure.
    String command =
        hasFailedOnNodeBeingFenced(name)
            ? null
            : "drover resource %s %s".formatted(remedy, ShellCommand.quote(name));
    if (isRemoved) {
      error(
          name,
          "%s was removed from the configuration, but may still run: it %s on %s%s: %s. Stop it there yourself, and then clean it up."
              .formatted(name, whatFailed(failed), nodes, time, reason(failed.result())),
          command);
      return;
    }
    problems.add(
        isBlocked || isStopped || isUnhealthy
            ? ClusterProblem.error(name, text, command)
            : ClusterProblem.warning(name, text, command));
  }

  /** Adds a service whose failed checks are not among its recorded failures any more. */
  private void addUnhealthy(String name, SortedMap<String, Instant> failures) {
    List<String> nodes = List.copyOf(failures.keySet());
    var latest = Collections.max(failures.entrySet(), Map.Entry.comparingByValue());
    error(
        name,
        "%s is not healthy: its health checks failed on %s, last at %s, and have not passed since."
            .formatted(
                name, ClusterObservation.join(nodes), AssessmentReport.date(latest.getValue())),
        ShellCommand.onNode(latest.getKey(), "journalctl -u drover"));
  }

  /** Counts repeated failures on all nodes. An infinite fail count is a ban, not a number. */
  private String describeFailCount(String name) {
    var counts =
        FailCountEntry.of(observation.state().status()).stream()
            .filter(each -> InstanceName.primitiveOf(each.resource()).equals(name));
    Score sum = counts.map(FailCountEntry::count).reduce(Score.ZERO, Score::plus);
    return sum.value() > 1 && !sum.equals(Score.INFINITY) ? " Its fail count is " + sum + "." : "";
  }

  private boolean hasFailedOnNodeBeingFenced(String name) {
    return FailedOperation.of(observation.state().status()).stream()
        .filter(failed -> InstanceName.primitiveOf(failed.resource()).equals(name))
        .anyMatch(failed -> observation.isBeingFenced(failed.node()));
  }

  /** Returns the same text for failures that are reported together. */
  private static String failureKey(FailedOperation failed) {
    return String.join(
        " ",
        InstanceName.primitiveOf(failed.resource()),
        whatFailed(failed),
        reason(failed.result()));
  }

  private static String whatFailed(FailedOperation failed) {
    return switch (failed.operation().known()) {
      case START -> "did not start";
      case STOP -> "could not be stopped";
      case MONITOR -> failed.intervalMs() == 0 ? "could not be probed" : "failed";
      default -> "failed to " + failed.operation().text().replace('_', ' ');
    };
  }

  /** Returns the words of the agent, or else the meaning of its exit code. */
  private static String reason(OperationResult result) {
    return result.reason().isEmpty()
        ? OcfExitCode.describe(result.exitCode()).toLowerCase(Locale.ROOT)
        : result.reason().replaceFirst("[.\\s]+$", "");
  }

  private void addBlocked(ResourceAssessment primitive) {
    if (failedResources.add(primitive.baseName())) {
      error(
          primitive.baseName(),
          "%s is blocked: the cluster does not manage it until you clean it up."
              .formatted(primitive.id()),
          "drover resource cleanup " + ShellCommand.quote(primitive.baseName()));
    }
  }

  /** Adds a resource that is left alone for a reason of its own, and not because of its node. */
  private void addUnmanaged(ResourceAssessment root) {
    Set<String> nodesLeftAlone =
        decision.assessment().nodes().stream()
            .filter(node -> node.maintenance() || observation.awaitsLostMember(node.name()))
            .map(node -> node.name())
            .collect(Collectors.toUnmodifiableSet());
    List<String> names =
        root.primitives()
            .filter(
                primitive -> !primitive.managed() && !primitive.blocked() && !primitive.removed())
            .filter(primitive -> primitive.activeOn().stream().noneMatch(nodesLeftAlone::contains))
            .map(ResourceAssessment::baseName)
            .distinct()
            .toList();
    if (!names.isEmpty()) {
      warning(
          root.baseName(),
          "%s %s not managed, because of the option `is-managed` or `maintenance`: if it fails, nothing happens."
              .formatted(ClusterObservation.join(names), names.size() == 1 ? "is" : "are"),
          "drover config apply FILE");
    }
  }

  private void addStopped(ResourceAssessment root) {
    List<ResourceAssessment> stopped =
        root.primitives()
            .filter(this::isStoppedAgainstWill)
            .filter(primitive -> stopReasons().containsKey(primitive.id()))
            .toList();
    if (stopped.isEmpty() || failedResources.contains(stopped.get(0).baseName())) {
      return;
    }
    ResourceAssessment first = stopped.get(0);
    List<String> names = stopped.stream().map(ResourceAssessment::baseName).distinct().toList();
    String text =
        ClusterObservation.join(names) + (names.size() == 1 ? " does not run: " : " do not run: ");
    String failures = nodesWithFailures(first);
    if (!failures.isEmpty()) {
      error(
          first.baseName(),
          text + "%s failed too often on %s.".formatted(first.baseName(), failures),
          "drover resource cleanup " + ShellCommand.quote(first.baseName()));
      return;
    }
    error(
        first.baseName(),
        text + stopReasons().get(first.id()) + ".",
        "drover why " + ShellCommand.quote(first.baseName()));
  }

  /** Returns why each resource that should run does not, by the resource's id. */
  private Map<String, String> stopReasons() {
    if (stopReasons == null) {
      stopReasons =
          decision.explanation().stoppedResources().stream()
              .collect(Collectors.toMap(StoppedResource::resource, StoppedResource::reason));
    }
    return stopReasons;
  }

  /** Returns whether a primitive is stopped, should run, and is not about to start. */
  private boolean isStoppedAgainstWill(ResourceAssessment primitive) {
    return shouldRun(primitive)
        && !primitive.role().isActive()
        && primitive.pendingOperation() == null
        && decision.transition().executedActions().stream()
            .noneMatch(action -> isStartOf(primitive, action));
  }

  private static boolean shouldRun(ResourceAssessment primitive) {
    return !isFencingDevice(primitive)
        && !primitive.removed()
        && primitive.managed()
        && primitive.targetRole() != Role.STOPPED;
  }

  /** Members use a fencing device wherever it runs, and even if it does not run. */
  private static boolean isFencingDevice(ResourceAssessment primitive) {
    AgentId agent = primitive.agent();
    return agent != null && agent.isFenceDevice();
  }

  /** A probe comes before a start, and the start is planned after its result. */
  private static boolean isStartOf(ResourceAssessment primitive, Action action) {
    return primitive.id().equals(action.resource())
        && (action.task() == Task.START || action.isProbe());
  }

  /** Returns the nodes on which a resource may not run any more because of failures. */
  private String nodesWithFailures(ResourceAssessment primitive) {
    return ClusterObservation.join(
        observation.state().status().nodes().stream()
            .filter(node -> hasFailed(node, primitive))
            .map(NodeState::name)
            .toList());
  }

  private static boolean hasFailed(NodeState node, ResourceAssessment primitive) {
    FailCount failCount =
        FailCount.read(node.attributes(), InstanceName::primitiveOf).get(primitive.baseName());
    return failCount != null && failCount.count().isPositive();
  }

  private Stream<ResourceAssessment> primitivesNamed(String name) {
    return decision
        .assessment()
        .primitives()
        .filter(primitive -> primitive.baseName().equals(name));
  }
}
