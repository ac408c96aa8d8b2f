package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.CheckFailed;
import dev.drover.explanation.reason.Reason.RestartedByCheck;
import dev.drover.model.NaturalOrder;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.Resource;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterMemory.Move;
import dev.drover.model.status.FailureTimes;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.Task;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds failed health checks in the attributes of nodes. These outlast the fail counts and failed
 * operations, which the rules clear if the checks fail on several nodes.
 */
final class CheckFailureFinder {
  /** A monitor reports a failed check at once, so a later failure has another cause. */
  private static final long MAX_REPORT_DELAY_SECONDS = 5;

  private final ExplanationContext context;

  CheckFailureFinder(ExplanationContext context) {
    this.context = context;
  }

  /** An instance that was started again after its checks had failed on its node. */
  private record Restart(ResourceAssessment instance, NodeAssessment node, long time) {}

  /**
   * Returns that one of some primitives was restarted by its checks, and has not passed them since.
   *
   * @param subject the name that the sentence begins with
   */
  Optional<Reason> findRestart(String subject, List<ResourceAssessment> primitives) {
    List<Restart> restarts = primitives.stream().flatMap(this::findRestarts).toList();
    return restarts.stream()
        .max(Comparator.comparingLong(Restart::time))
        .map(last -> explain(subject, last, restarts));
  }

  private Stream<Restart> findRestarts(ResourceAssessment primitive) {
    if (checksOf(primitive, primitive.role() == Role.PROMOTED).isEmpty()
        || context.placements.findStay(primitive).isPresent()) {
      return Stream.empty();
    }
    return primitive.activeOn().stream()
        .flatMap(name -> context.nodeNamed(name).stream())
        .filter(node -> isUnresolved(primitive, node))
        .flatMap(node ->
            context
                .findLastOperation(
                    primitive.id(),
                    node.id(),
                    each -> each.operation() == Task.START && !each.hasFailed())
                .filter(start -> start.lastChange() >= failedAt(primitive, node) / 1000)
                .map(start -> new Restart(primitive, node, start.lastChange() * 1000))
                .stream());
  }

  private Reason explain(String subject, Restart last, List<Restart> restarts) {
    ResourceAssessment primitive = last.instance();
    Stream<NodeAssessment> failing =
        isCloned(primitive)
            ? restarts.stream()
                .filter(each -> each.instance().baseName().equals(primitive.baseName()))
                .map(Restart::node)
            : context.nodesFor(primitive).stream().filter(node -> isUnresolved(primitive, node));
    List<String> nodes =
        failing.map(NodeAssessment::name).distinct().sorted(NaturalOrder.NAMES).toList();
    CheckFailed failure =
        new CheckFailed(
            nameUnlessSubject(primitive, subject),
            checksOf(primitive, primitive.role() == Role.PROMOTED),
            nodes);
    boolean isLoop = nodes.size() > 1 || countFailuresSincePass(primitive, last.node()) > 1;
    return new RestartedByCheck(failure, findError(primitive, last.node()), last.time(), isLoop)
        .advising(RemedyKind.REPAIR_CHECKED_SERVICE.of(primitive.baseName()));
  }

  /** Returns that a check of one of some primitives fails where that runs, without a restart. */
  Optional<Reason> findFailing(String subject, List<ResourceAssessment> primitives) {
    return primitives.stream()
        .flatMap(primitive ->
            primitive.activeOn().stream()
                .flatMap(name -> context.nodeNamed(name).stream())
                .flatMap(node -> findFailing(subject, primitive, node).stream()))
        .findFirst();
  }

  private Optional<Reason> findFailing(
      String subject, ResourceAssessment primitive, NodeAssessment node) {
    List<String> checks = checksOf(primitive, primitive.role() == Role.PROMOTED);
    long inStartup = readTime(CheckConfig.FAILING_AT + attributeName(primitive), node);
    long time = Math.max(inStartup, failedAt(primitive, node));
    boolean isSinceStart =
        context
            .findLastOperation(primitive.id(), node.id(), each -> each.operation() == Task.START)
            .filter(start -> start.lastChange() > time / 1000)
            .isEmpty();
    if (checks.isEmpty() || time <= passedAt(primitive, node) || !isSinceStart) {
      return Optional.empty();
    }
    CheckFailed failure =
        new CheckFailed(nameUnlessSubject(primitive, subject), checks, List.of(node.name()));
    Optional<Reason> hold = context.placements.findStay(primitive);
    Reason failing = new Reason.StillFailing(failure, time, time == inStartup && hold.isEmpty());
    return Optional.of(
        hold.<Reason>map(found -> new Reason.Pair(failing, Reason.Joint.AND, found))
            .orElse(failing)
            .advising(RemedyKind.RUN_CHECKS.of(primitive.baseName())));
  }

  private static @Nullable String nameUnlessSubject(ResourceAssessment primitive, String subject) {
    boolean isSubject = subject.equals(primitive.id()) || subject.equals(primitive.baseName());
    return isSubject ? null : primitive.baseName();
  }

  /** Returns the failed check of a primitive, or of one that runs with it, before a move. */
  Optional<Reason> findBefore(Move move, ResourceAssessment primitive) {
    NodeAssessment source = context.nodeNamed(move.source()).orElse(null);
    if (source == null) {
      return Optional.empty();
    }
    return withCompanions(primitive)
        .filter(each -> failedAt(each, source) > passedAt(each, source))
        .filter(each -> failedAt(each, source) <= move.time())
        .filter(each -> !checksOf(each, each.promotable()).isEmpty())
        .findFirst()
        .map(failed ->
            new CheckFailed(
                failed.baseName().equals(primitive.baseName()) ? null : failed.baseName(),
                checksOf(failed, failed.promotable()),
                List.of(source.name())));
  }

  /** Returns a primitive, the rest of its group, and what is directly colocated with these. */
  Stream<ResourceAssessment> withCompanions(ResourceAssessment primitive) {
    Set<String> names = context.namesInConstraints(primitive.id());
    Stream<ResourceAssessment> colocated =
        context.conclusions.facts(Colocation.class).stream()
            .filter(each -> each.score().isPositive())
            .filter(each -> names.contains(each.dependent()) || names.contains(each.primary()))
            .flatMap(each -> Stream.of(each.primary(), each.dependent()))
            .flatMap(name -> context.primitivesNamed(name).stream());
    return Stream.of(Stream.of(primitive), context.outermost(primitive).primitives(), colocated)
        .flatMap(each -> each);
  }

  /** Returns the names of the checks that run in a role. */
  private List<String> checksOf(ResourceAssessment primitive, boolean isPromoted) {
    return context
        .factsAbout(primitive.id(), Resource.class, Resource::id)
        .limit(1)
        .flatMap(resource -> CheckConfig.decisiveIn(resource.options()).stream())
        .filter(check -> check.appliesTo(isPromoted))
        .map(CheckConfig::name)
        .toList();
  }

  /** Each instance of a clone has to pass by itself. Any other resource may pass on any node. */
  private boolean isUnresolved(ResourceAssessment primitive, NodeAssessment node) {
    long failedAt = failedAt(primitive, node);
    List<NodeAssessment> nodes = isCloned(primitive) ? List.of(node) : context.nodesFor(primitive);
    return nodes.stream().allMatch(each -> passedAt(primitive, each) < failedAt);
  }

  private boolean isCloned(ResourceAssessment primitive) {
    return context.outermost(primitive).kind() == ResourceKind.CLONE;
  }

  private long countFailuresSincePass(ResourceAssessment primitive, NodeAssessment node) {
    return FailureTimes.read(context.attributesOf(node)).stream()
        .filter(times -> times.resource().equals(attributeName(primitive)))
        .filter(times -> Task.MONITOR.matches(times.operation()))
        .flatMap(times -> times.seconds().stream())
        .filter(seconds -> seconds * 1000 > passedAt(primitive, node))
        .count();
  }

  /** Returns the words in which the monitor has reported the check; empty if they are gone. */
  private String findError(ResourceAssessment primitive, NodeAssessment node) {
    long seconds = failedAt(primitive, node) / 1000;
    return context
        .findLastOperation(
            primitive.id(), node.id(), each -> each.hasFailed() && each.intervalMs() > 0)
        .filter(failed -> Math.abs(failed.lastChange() - seconds) <= MAX_REPORT_DELAY_SECONDS)
        .map(OperationRecord::describeError)
        .orElse("");
  }

  private long failedAt(ResourceAssessment primitive, NodeAssessment node) {
    return readTime(CheckConfig.FAILED_AT + attributeName(primitive), node);
  }

  private long passedAt(ResourceAssessment primitive, NodeAssessment node) {
    return readTime(CheckConfig.PASSED_AT + attributeName(primitive), node);
  }

  private long readTime(String attribute, NodeAssessment node) {
    return ValueParser.parseLong(context.attributesOf(node).getOrDefault(attribute, ""), 0);
  }

  private static String attributeName(ResourceAssessment primitive) {
    return primitive.unique() ? primitive.id() : primitive.baseName();
  }
}
