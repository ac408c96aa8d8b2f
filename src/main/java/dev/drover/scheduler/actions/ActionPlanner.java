package dev.drover.scheduler.actions;

import dev.drover.model.Role;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.MigrationInCycle;
import dev.drover.model.fact.NeedsPrimary;
import dev.drover.model.fact.Part;
import dev.drover.model.fact.PromoteAgain;
import dev.drover.model.fact.RoleDue;
import dev.drover.model.fact.RunningMigration;
import dev.drover.model.fact.RunsInside;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.ActionOrder;
import dev.drover.model.plan.TransitionGraph;
import dev.drover.model.plan.TransitionGraph.ActionDependency;
import dev.drover.model.task.Task;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.ordering.Step;
import dev.drover.scheduler.ordering.Step.Status;
import dev.drover.scheduler.ordering.StepGraph;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the transition from what the rules conclude about each resource.
 *
 * <p>The graph may show that a start is obstructed, or that a live migration would wait for itself.
 * The rules then get that as a fact, and the graph is built again. Such facts are never withdrawn,
 * and there are only so many, so this ends.
 */
public final class ActionPlanner {
  /**
   * A planned transition.
   *
   * @param order builds the order of all actions, which only an executed transition needs
   */
  public record Plan(TransitionGraph transition, Supplier<ActionOrder> order) {}

  /** The steps of a transition and their order, from which the rules conclude nothing new. */
  private record Graph(
      List<Step> steps, CollectiveSteps collectives, StepGraph.Resolved resolved) {}

  private final PlanningInput input;
  private final RuleSession session;
  private final Runnable fireRules;
  private final List<ScheduledResource> resources;
  private final List<ScheduledResource> primitives;
  private final ProbeSteps probes;
  private final Set<Object> reported = new HashSet<>();

  /**
   * Creates a planner for a session in which all relations between resources are concluded.
   *
   * @param fireRules fires the rules that draw the consequences
   */
  public ActionPlanner(PlanningInput input, RuleSession session, Runnable fireRules) {
    this.input = input;
    this.session = session;
    this.fireRules = fireRules;
    resources = input.decisionInput().resources().all();
    primitives = resources.stream().filter(ScheduledResource::isPrimitive).toList();
    probes = new ProbeSteps(input, session);
  }

  /** Plans the transition. The session is no longer needed for the result. */
  public Supplier<Plan> plan() {
    insertRelations();
    Graph graph = buildFinalGraph();
    ActionParameters parameters = new ActionParameters(input.decisionInput(), session);
    return () -> toPlan(graph, parameters);
  }

  private void insertRelations() {
    session.insertAll(
        session.facts(PromoteAgain.class).stream()
            .map(again -> new RoleDue(again.resource(), Role.PROMOTED))
            .toList());
    fireRules.run();
    // Consequences pass from one resource to another only through these facts. They come last, so
    // that nothing follows from a relation that is withdrawn later.
    session.insertAll(parts());
    session.insertAll(
        input.colocations().stream()
            .filter(Colocation::dependentNeedsPrimary)
            .map(each ->
                new NeedsPrimary(
                    each.dependent(),
                    promotedOrStarted(each.dependentRole()),
                    each.primary(),
                    promotedOrStarted(each.primaryRole()),
                    each.nodeAttribute()))
            .toList());
    session.insertAll(probes.findDelayed(primitives));
  }

  private static Role promotedOrStarted(@Nullable Role role) {
    return role == Role.PROMOTED ? Role.PROMOTED : Role.STARTED;
  }

  private List<Part> parts() {
    Map<String, String> containers = new HashMap<>();
    Set<String> addresses = new HashSet<>();
    for (List<BundleReplica> replicas : input.decisionInput().replicas().values()) {
      for (BundleReplica replica : replicas) {
        containers.put(replica.service(), replica.container());
        containers.put(replica.connection(), replica.container());
        addresses.add(replica.address());
      }
    }
    List<Part> parts = new ArrayList<>();
    for (ScheduledResource primitive : primitives) {
      String id = primitive.id();
      String host =
          input.placements().getOrDefault(containers.getOrDefault(id, id), Placement.NONE).node();
      for (ScheduledResource whole = primitive;
          whole != null;
          whole = addresses.contains(id) ? null : whole.parent()) {
        parts.add(new Part(id, whole.id(), whole.cloneOptions() != null, host == null ? "" : host));
      }
    }
    return parts;
  }

  /** Inserts the facts that the rules do not have yet, and returns whether there were any. */
  private boolean report(Collection<?> facts) {
    List<?> unreported = facts.stream().filter(reported::add).toList();
    session.insertAll(unreported);
    return !unreported.isEmpty();
  }

  /** Fires the rules and builds the graph, until the graph reveals no further facts. */
  private Graph buildFinalGraph() {
    Graph graph;
    do {
      fireRules.run();
      graph = tryBuildGraph(new Outcomes(session));
    } while (graph == null);
    return graph;
  }

  /** Builds the graph; returns null if the rules have to draw further consequences first. */
  private @Nullable Graph tryBuildGraph(Outcomes outcomes) {
    if (report(outcomes.findLostRoles())) {
      return null;
    }
    Steps steps = new Steps();
    FencingSteps fencing = new FencingSteps(input, steps, session);
    fencing.addFencings(outcomes);
    RoleSteps roles = new RoleSteps(input, outcomes, steps, session);
    primitives.forEach(primitive -> probes.add(primitive, outcomes, steps));
    RecurringSteps recurring = new RecurringSteps(input, outcomes, steps, session);
    CollectiveSteps collectives = new CollectiveSteps(input, outcomes, steps);
    input.roots().forEach(root -> addSteps(root, steps, roles, recurring, collectives));
    new HistorySteps(input, outcomes, steps).add(session);
    if (report(new OrderEdges(input, steps, session).add(resources))
        || report(new OrderEffects(input, steps, outcomes, session).find(reported))) {
      return null;
    }
    MigrationCapacityEdges capacity = new MigrationCapacityEdges(input, steps, session);
    if (report(capacity.add(primitives))) {
      return null;
    }
    primitives.forEach(primitive -> probes.order(primitive, outcomes, steps));
    fencing.orderAfterFencings();
    new NodeSteps(input, steps, session).add();
    CapacityOrders capacityOrders = new CapacityOrders(input, steps, session);
    capacityOrders.add();
    fencing.addShutdowns();
    new PostponedStops(input, steps, session).orderAfter(fencing.executedFencings());

    StepGraph.Resolved resolved = steps.graph.resolve();
    List<MigrationInCycle> inCycles = findMigrationsInCycles(steps, resolved);
    // The capacity that one stop frees may be enough for all other migrations.
    if (report(capacity.isDeadlocked() ? inCycles.stream().limit(1).toList() : inCycles)) {
      return null;
    }
    if (report(capacityOrders.findObstructions(resolved))) {
      return null;
    }
    return new Graph(steps.graph.steps(), collectives, resolved);
  }

  private Plan toPlan(Graph graph, ActionParameters parameters) {
    List<Action> actions =
        graph.steps().stream()
            .map(step ->
                toAction(step, parameters.of(step, graph.collectives().withVariables(step))))
            .toList();
    StepGraph.Resolved resolved = graph.resolved();
    List<ActionDependency> dependencies = resolved.toDependencies();
    return new Plan(
        new TransitionGraph(
            actions, dependencies, resources.stream().map(ScheduledResource::id).toList()),
        () -> resolved.toOrder(dependencies));
  }

  /**
   * Returns the live migrations to give up so that none waits for itself, the best choice first.
   */
  private List<MigrationInCycle> findMigrationsInCycles(Steps steps, StepGraph.Resolved resolved) {
    List<Step> migrations = new ArrayList<>();
    primitives.forEach(primitive -> migrations.addAll(steps.of(primitive, Task.MIGRATE_TO)));
    // The resource that was placed last gives way, but a guest's connection follows its machine,
    // and a migration that is running goes on.
    Collections.reverse(migrations);
    Set<String> spared = new HashSet<>(session.values(RunsInside.class, RunsInside::resource));
    spared.addAll(session.values(RunningMigration.class, RunningMigration::resource));
    migrations.sort(
        Comparator.comparing(
            step -> spared.contains(Objects.requireNonNull(step.resource()).id())));
    return resolved.findInCycles(migrations).stream()
        .map(step -> new MigrationInCycle(Objects.requireNonNull(step.resource()).id()))
        .toList();
  }

  private static void addSteps(
      ScheduledResource resource,
      Steps steps,
      RoleSteps roles,
      RecurringSteps recurring,
      CollectiveSteps collectives) {
    if (resource.isPrimitive()) {
      roles.add(resource);
      recurring.add(resource);
      return;
    }
    int earlier = steps.graph.steps().size();
    resource.members().forEach(member -> addSteps(member, steps, roles, recurring, collectives));
    List<Step> all = steps.graph.steps();
    collectives.add(
        resource,
        all.subList(earlier, all.size()).stream().filter(step -> step.intervalMs() > 0).toList());
  }

  private Action toAction(Step step, Map<String, String> parameters) {
    return new Action(
        step.id(),
        step.kind(),
        step.key(),
        step.resource() == null ? null : step.resource().id(),
        step.task(),
        step.intervalMs(),
        step.node() == null ? null : input.nodeName(step.node()),
        step.status() == Status.EXECUTED || step.status() == Status.BLOCKED,
        !step.isImpossible(),
        step.isExecuted(),
        parameters,
        step.reason());
  }
}
