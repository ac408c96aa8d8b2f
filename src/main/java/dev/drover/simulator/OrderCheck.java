package dev.drover.simulator;

import dev.drover.model.ResourceKind;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.cluster.PerformedAction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no operation starts while one is running that it must follow, or after that one has
 * failed in the same transition. The orders are those of the configuration, not those of the plan:
 * mandatory order constraints, and the members of groups.
 */
final class OrderCheck {
  record ResourceTask(String resource, TaskName task) {}

  record Order(ResourceTask first, ResourceTask next, boolean isOnSameNode) {}

  private record Operation(PerformedAction performed, int round) {
    Action action() {
      return performed.action();
    }
  }

  /** The operations up to the current decision, by the names of their primitives. */
  private final Map<ResourceTask, List<Operation>> operations = new HashMap<>();

  private final List<Violation> violations = new ArrayList<>();

  private OrderCheck() {}

  static List<Violation> findViolations(StepReport step) {
    OrderCheck check = new OrderCheck();
    for (int number = 0; number < step.rounds().size(); number++) {
      check.checkRound(step.rounds().get(number), number);
    }
    return check.violations.stream().distinct().toList();
  }

  private void checkRound(DecisionRound round, int number) {
    if (round.performedActions().isEmpty()) {
      return;
    }
    Map<String, ResourceAssessment> resources = resourcesById(round);
    for (PerformedAction performed : round.performedActions()) {
      Action action = performed.action();
      ResourceAssessment resource = resources.get(action.resource());
      if (action.kind() == ExecutorKind.RESOURCE && resource != null) {
        operations
            .computeIfAbsent(
                new ResourceTask(resource.baseName(), action.task()), unseen -> new ArrayList<>())
            .add(new Operation(performed, number));
      }
    }
    mandatoryOrders(round).forEach(order -> check(order, number));
  }

  /** Returns the orders between primitives that the configuration of a decision demands. */
  static Stream<Order> mandatoryOrders(DecisionRound round) {
    Map<String, ResourceAssessment> resources = resourcesById(round);
    return Stream.concat(
            round.configuredOrders().stream().flatMap(pair -> orders(pair, resources)),
            resources.values().stream().flatMap(OrderCheck::memberOrders))
        .distinct();
  }

  private static Map<String, ResourceAssessment> resourcesById(DecisionRound round) {
    Map<String, ResourceAssessment> resources = new HashMap<>();
    round
        .decision()
        .assessment()
        .allResources()
        .forEach(resource -> resources.put(resource.id(), resource));
    return resources;
  }

  private static Stream<Order> orders(OrderPair pair, Map<String, ResourceAssessment> resources) {
    ResourceAssessment first = resources.get(pair.first());
    if (pair.kind() != OrderPair.Kind.MANDATORY
        || (first != null && hasInstances(first) && !pair.requireAll())) {
      return Stream.empty();
    }
    List<ResourceTask> nextTasks = tasks(resources.get(pair.next()), pair.nextAction());
    return tasks(first, pair.firstAction()).stream()
        .flatMap(task -> nextTasks.stream().map(next -> new Order(task, next, false)));
  }

  private static boolean hasInstances(ResourceAssessment resource) {
    return resource.kind() == ResourceKind.CLONE || resource.bundle() != null;
  }

  /** Returns a task for each primitive of a resource. Bundles order their parts by themselves. */
  private static List<ResourceTask> tasks(
      @Nullable ResourceAssessment resource, @Nullable String task) {
    return resource == null || task == null || resource.bundle() != null
        ? List.of()
        : resource
            .primitives()
            .map(part -> new ResourceTask(part.baseName(), TaskName.of(task)))
            .distinct()
            .toList();
  }

  private static Stream<Order> memberOrders(ResourceAssessment group) {
    List<Order> orders = new ArrayList<>();
    for (int i = 1; group.kind() == ResourceKind.GROUP && i < group.members().size(); i++) {
      String earlier = group.members().get(i - 1).baseName();
      String later = group.members().get(i).baseName();
      orders.add(
          new Order(
              new ResourceTask(earlier, Task.START), new ResourceTask(later, Task.START), true));
      orders.add(
          new Order(
              new ResourceTask(later, Task.STOP), new ResourceTask(earlier, Task.STOP), true));
    }
    return orders.stream();
  }

  private void check(Order order, int round) {
    for (Operation next : operations.getOrDefault(order.next, List.of())) {
      if (next.round != round) {
        continue;
      }
      for (Operation first : operations.getOrDefault(order.first, List.of())) {
        if (applies(order, first, next) && isTooEarly(first, next)) {
          violations.add(
              Violation.ofResource(
                  Violation.Kind.BROKEN_ORDER,
                  next.action().resource(),
                  "%s began before %s had succeeded"
                      .formatted(
                          PerformedActionLog.describe(next.action()),
                          PerformedActionLog.describe(first.action()))));
        }
      }
    }
  }

  private static boolean applies(Order order, Operation first, Operation next) {
    boolean isOnSameNode = Objects.equals(first.action().node(), next.action().node());
    if (order.isOnSameNode) {
      return isOnSameNode
          && ValueParser.isTrue(next.performed.meta().getOrDefault("ordered", "true"));
    }
    boolean areInterleaved =
        isInstance(first)
            && isInstance(next)
            && (isSet(first, "interleave") || isSet(next, "interleave"));
    return !order.first.equals(order.next)
        && first.performed.members().stream().anyMatch(next.performed.members()::contains)
        && ValueParser.parseLong(first.performed.meta().getOrDefault("clone-min", "0"), 0) == 0
        && (isOnSameNode || !areInterleaved);
  }

  private static boolean isInstance(Operation operation) {
    return operation.performed.meta().containsKey("clone");
  }

  private static boolean isSet(Operation operation, String option) {
    return ValueParser.isTrue(operation.performed.meta().getOrDefault(option, "false"));
  }

  /** An operation whose result is lost has ended with its node, or was cancelled. */
  private static boolean isTooEarly(Operation first, Operation next) {
    boolean isSameTransition = first.round == next.round;
    if (!isSameTransition && first.performed.isResultLost()) {
      return false;
    }
    boolean startsBeforeEnd = next.performed.startTime().isBefore(first.performed.endTime());
    return startsBeforeEnd || (isSameTransition && !first.performed.succeeded());
  }
}
