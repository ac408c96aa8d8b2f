package dev.drover.simulator;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.Notification;
import dev.drover.model.status.ClusterState;
import dev.drover.model.task.Task;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.StartedAction;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs a scenario again and again with events during its actions, and finds broken guarantees. */
final class ScenarioInterrupter {
  private record Question(ClusterState state, Instant now) {}

  /** An action of the undisturbed scenario, by its step and its position among the starts there. */
  private record Position(int step, int action) {}

  private final Scenario scenario;
  private final TransitionPlanner planner;
  private final Random random;
  private final List<Position> positions = new ArrayList<>();
  private final List<String> deadlocks = new ArrayList<>();
  private final List<StepReport> undisturbed;

  ScenarioInterrupter(TransitionPlanner planner, Scenario scenario, long seed) {
    this.scenario = scenario;
    this.random = new Random(seed);
    // Every run repeats the decisions before its event.
    Map<Question, ExecutableDecision> known = new HashMap<>();
    this.planner =
        (state, now) ->
            known.computeIfAbsent(new Question(state, now), unseen -> planner.plan(state, now));
    undisturbed =
        run(
            scenario.steps().size(),
            (position, action) -> {
              positions.add(position);
              return Optional.empty();
            });
  }

  @FunctionalInterface
  private interface EventChoice {
    Optional<ScenarioEvent> during(Position position, StartedAction action);
  }

  private List<StepReport> run(int stepCount, EventChoice choice) {
    return run(createSimulator(), stepCount, choice);
  }

  private List<StepReport> run(ScenarioSimulator simulator, int stepCount, EventChoice choice) {
    return runSteps(
        simulator,
        stepCount,
        next -> simulator.interruptActions(action -> choice.during(next.get(), action)));
  }

  /**
   * Runs the first steps of the scenario.
   *
   * @param beforeStep receives a supplier of the consecutive positions in the step
   */
  private List<StepReport> runSteps(
      ScenarioSimulator simulator, int stepCount, Consumer<Supplier<Position>> beforeStep) {
    List<StepReport> reports = new ArrayList<>();
    for (Step step : scenario.steps().subList(0, stepCount)) {
      int[] started = {0};
      beforeStep.accept(() -> new Position(reports.size(), started[0]++));
      reports.add(simulator.run(new Step(step.title(), step.events(), List.of()), List.of()));
    }
    return reports;
  }

  private ScenarioSimulator createSimulator() {
    return new ScenarioSimulator(planner, scenario, /* allowsWorkers= */ false);
  }

  /**
   * Lets an event that concerns no resource happen during every action. All agent calls must keep
   * their variables and their times, and so their order. The only effect is that a change of the
   * configuration must retry failed fencing at once.
   *
   * @return the first differences
   */
  List<String> tryIrrelevantEvents() {
    Set<Position> configurationChanges = new HashSet<>();
    List<StepReport> disturbed =
        run(
            scenario.steps().size(),
            (position, action) -> {
              ScenarioEvent event = irrelevantEvent(action);
              if (event instanceof ConfigurationChange) {
                configurationChanges.add(position);
              }
              return Optional.of(event);
            });
    List<String> expected =
        describeCalls(hasFailedFencing() ? runWithEarlyRetries(configurationChanges) : undisturbed);
    List<String> found = describeCalls(disturbed);
    return IntStream.range(0, Math.max(expected.size(), found.size()))
        .filter(i -> !lineAt(expected, i).equals(lineAt(found, i)))
        .limit(1)
        .mapToObj(i -> "expected " + lineAt(expected, i) + "\nfound " + lineAt(found, i))
        .toList();
  }

  private boolean hasFailedFencing() {
    return undisturbed.stream()
        .flatMap(step -> step.performedActions().stream())
        .anyMatch(each -> each.action().kind() == ExecutorKind.FENCE && !each.succeeded());
  }

  /** Runs the scenario without added events, but retries failed fencing during some actions. */
  private List<StepReport> runWithEarlyRetries(Set<Position> retries) {
    ScenarioSimulator simulator = createSimulator();
    return runSteps(
        simulator,
        scenario.steps().size(),
        next ->
            simulator.observeActions((action, duration) ->
                retries.contains(next.get())
                    ? Optional.of(simulator::retryFencingNow)
                    : Optional.empty()));
  }

  private static String lineAt(List<String> lines, int index) {
    return index < lines.size() ? lines.get(index) : "no further call";
  }

  private ScenarioEvent irrelevantEvent(StartedAction action) {
    String node = pick(action.decision().members());
    String value = Integer.toString(random.nextInt(1000));
    return switch (random.nextInt(5)) {
      case 0 -> new NodeEvent.AttributeChanged(node, "unrelated", value);
      case 1 -> new NodeEvent.AttributeChanged(node, "never-set", "");
      case 2 -> new ConfigurationChange.ClusterOptions(Map.of("x-unrelated", value));
      case 3 -> new ScenarioEvent.ClusterRechecks();
      default ->
          new AgentEvent.AgentSetsAttribute(
              String.valueOf(action.service()),
              pick(AGENT_CALLS),
              null,
              null,
              "position",
              value,
              true);
    };
  }

  private static final List<String> AGENT_CALLS =
      List.of("start", "stop", "promote", "demote", "pre-promote", "post-start");

  private static List<String> describeCalls(List<StepReport> steps) {
    return steps.stream()
        .flatMap(step -> step.performedActions().stream())
        .filter(performed -> performed.executed().action().kind() != ExecutorKind.PSEUDO)
        .map(performed ->
            "%s to %s: %s %s"
                .formatted(
                    performed.startTime(),
                    performed.endTime(),
                    PerformedActionLog.describe(performed),
                    new TreeMap<>(performed.meta())))
        .sorted()
        .toList();
  }

  /**
   * Changes the leader during every action. Then runs the scenario once for each action, with a
   * failure, standby, node loss or new leader during it.
   *
   * @return the first broken guarantees, each with its event
   */
  List<String> tryRelevantEvents(int maxRuns) {
    List<String> problems = new ArrayList<>();
    // A new leader starts fencing anew, and may restart a container or move a resource again.
    // So only a finite number of changes lets the cluster come to rest.
    EventChoice newLeaders =
        (position, action) ->
            action.action().kind() == ExecutorKind.FENCE || !positions.contains(position)
                ? Optional.empty()
                : Optional.of(new ScenarioEvent.LeaderChanges());
    List<StepReport> withNewLeaders = run(scenario.steps().size(), newLeaders);
    for (int step = 0; step < withNewLeaders.size(); step++) {
      addProblems(
          withNewLeaders, step, newLeaders, "the leader changes during every operation", problems);
    }
    List<Position> chosen = new ArrayList<>(positions);
    Collections.shuffle(chosen, random);
    for (Position target : chosen.subList(0, Math.min(maxRuns, chosen.size()))) {
      Map<Position, ScenarioEvent> drawn = new HashMap<>();
      StringBuilder description = new StringBuilder();
      List<StepReport> reports =
          run(
              target.step + 1,
              (position, action) -> {
                if (!position.equals(target)) {
                  return Optional.empty();
                }
                ScenarioEvent event = relevantEvent(action);
                drawn.put(position, event);
                description.append(
                    event.description()
                        + " during "
                        + PerformedActionLog.describe(action.action()));
                return Optional.of(event);
              });
      EventChoice sameEvent = (position, action) -> Optional.ofNullable(drawn.get(position));
      addProblems(reports, target.step, sameEvent, description.toString(), problems);
    }
    return problems.stream().limit(2).toList();
  }

  /** Returns the relevant events after which no order of the actions met all constraints. */
  List<String> deadlocks() {
    return deadlocks;
  }

  private ScenarioEvent relevantEvent(StartedAction action) {
    String node = pick(action.decision().members());
    List<Action> operations =
        action.decision().decision().decision().transition().executedActions().stream()
            .filter(each -> each.kind() == ExecutorKind.RESOURCE && !each.isWithoutEffect())
            .toList();
    int kind = random.nextInt(4);
    if (kind == 0 && !operations.isEmpty()) {
      Action failing = pick(operations);
      return new AgentEvent.OperationFails(
          String.valueOf(failing.resource()),
          random.nextBoolean() ? "monitor" : failing.task().text(),
          failing.node(),
          1,
          1,
          "");
    }
    return switch (kind) {
      case 1 -> new ConfigurationChange.NodeAttributes(node, Map.of("standby", "true"));
      case 2 -> new NodeEvent.LosesPower(node);
      default -> new ScenarioEvent.LeaderChanges();
    };
  }

  private <T> T pick(List<T> items) {
    return items.get(random.nextInt(items.size()));
  }

  private void addProblems(
      List<StepReport> reports, int step, EventChoice choice, String event, List<String> problems) {
    StepReport report = reports.get(step);
    List<String> found = new ArrayList<>(findOrderViolations(report));
    // A CIB may describe a cluster that is unsafe, or never settles, without any event.
    if (undisturbed.get(step).holds()
        && report.errors().stream().anyMatch(error -> error.endsWith(" is deadlocked"))) {
      found.addAll(report.violations());
      deadlocks.add("the orders form a cycle after " + event);
    } else if (undisturbed.get(step).holds()) {
      found.addAll(report.violations());
      // The event may prevent an action during which the scenario has events of its own.
      report.errors().stream()
          .filter(error -> !error.startsWith("the events during"))
          .forEach(found::add);
      found.addAll(checkEndOfStep(reports.subList(0, step + 1), choice));
    }
    if (!found.isEmpty()) {
      problems.add(
          "step %d, %s: %s%n%s%n"
              .formatted(
                  step + 1,
                  event,
                  found.stream().distinct().limit(3).toList(),
                  describeActions(report)));
    }
  }

  /** Finds actions and notifications that are out of order, missing or repeated. */
  private static List<String> findOrderViolations(StepReport report) {
    List<String> found = new ArrayList<>();
    OrderCheck.findViolations(report).forEach(violation -> found.add(violation.text()));
    NotificationCheck.findViolations(report).forEach(violation -> found.add(violation.text()));
    found.addAll(findRepeatedPreNotifications(report));
    return found;
  }

  private static String describeActions(StepReport report) {
    return report.performedActions().stream()
        .filter(performed -> performed.executed().action().kind() != ExecutorKind.PSEUDO)
        .filter(performed -> performed.executed().action().task() != Task.MONITOR)
        .limit(60)
        .map(performed ->
            Duration.between(report.startTime(), performed.endTime()).toMillis() / 1000.0
                + " s "
                + PerformedActionLog.describe(performed))
        .collect(Collectors.joining(", "));
  }

  /**
   * Checks that each partition has finished its work in the last step, unless it waits for fencing.
   * If a member of a pair needs an operator's confirmation, it must wait, and finish after that.
   */
  private List<String> checkEndOfStep(List<StepReport> reports, EventChoice choice) {
    List<String> problems = new ArrayList<>();
    for (PartitionView view : reports.get(reports.size() - 1).views()) {
      if (waitsForFencing(view)) {
        continue;
      }
      Optional<ExpectedPairWait> wait = ExpectedPairWait.find(scenario, reports, view);
      if (wait.isPresent()) {
        problems.addAll(wait.get().findViolations());
        checkConfirmation(reports.size(), choice, wait.get().partner())
            .forEach(problem -> problems.add("after the confirmation: " + problem));
      } else {
        problems.addAll(findUnfinishedWork(view));
      }
    }
    return problems;
  }

  /** Repeats a run, and checks a further step in which an operator confirms that a node is off. */
  private List<String> checkConfirmation(int stepCount, EventChoice choice, String node) {
    ScenarioSimulator simulator = createSimulator();
    run(simulator, stepCount, choice);
    simulator.interruptActions(action -> Optional.empty());
    List<ScenarioEvent> events =
        List.of(new NodeEvent.LosesPower(node), new NodeEvent.ConfirmedOff(node));
    StepReport report = simulator.run(new Step(null, events, List.of()), List.of());
    List<String> problems = new ArrayList<>(findOrderViolations(report));
    problems.addAll(report.violations());
    problems.addAll(report.errors());
    report.views().stream()
        .filter(view -> !waitsForFencing(view))
        .forEach(view -> problems.addAll(findUnfinishedWork(view)));
    return problems;
  }

  private static boolean waitsForFencing(PartitionView view) {
    return view.decision().transition().executedActions().stream()
        .anyMatch(action -> action.kind() == ExecutorKind.FENCE);
  }

  /** Finds work that a partition leaves undone. */
  private static List<String> findUnfinishedWork(PartitionView view) {
    List<String> problems = new ArrayList<>();
    view.decision().transition().executedActions().stream()
        .filter(action -> !action.isWithoutEffect())
        .forEach(action -> problems.add("never did " + PerformedActionLog.describe(action)));
    view.state().status().notificationRounds().stream()
        .filter(round -> round.hasBegun())
        .forEach(round -> problems.add("never finished the notifications " + round.id()));
    return problems;
  }

  /**
   * Finds an instance that gets the same pre-notification twice in a row, although every decision
   * in between had the same operations and pre-notifications for its clone.
   */
  private static List<String> findRepeatedPreNotifications(StepReport report) {
    List<String> problems = new ArrayList<>();
    Set<String> answered = new HashSet<>();
    Map<String, Set<String>> plans = new HashMap<>();
    for (DecisionRound round : report.rounds()) {
      Function<String, String> key = service -> round.members() + " " + service;
      for (String known : Set.copyOf(plans.keySet())) {
        String service = known.substring(known.lastIndexOf(' ') + 1);
        if (!known.equals(key.apply(service)) || !plans.get(known).equals(planOf(round, service))) {
          plans.remove(known);
          answered.removeIf(call -> call.startsWith(known + " "));
        }
      }
      List<PerformedAction> calls =
          round.performedActions().stream()
              .filter(performed -> performed.service() != null && !performed.meta().isEmpty())
              .sorted(Comparator.comparing(PerformedAction::startTime))
              .toList();
      for (PerformedAction call : calls) {
        String service = String.valueOf(call.service());
        Action action = call.executed().action();
        Notification notification = Notification.of(call.meta());
        if (Notification.TASKS.contains(action.task())) {
          answered.clear();
        } else if (notification != null && !notification.isPost() && !call.isResultLost()) {
          plans.put(key.apply(service), planOf(round, service));
          if (!answered.add(
              key.apply(service) + " " + notification.label() + " " + action.node())) {
            problems.add("repeated " + PerformedActionLog.describe(action));
          }
        }
      }
    }
    return problems;
  }

  /** Returns the tasks and notifications that a decision has for a service, with their nodes. */
  private static Set<String> planOf(DecisionRound round, String service) {
    Set<String> plan = new TreeSet<>();
    for (Action action : round.decision().transition().executedActions()) {
      String resource = String.valueOf(action.resource());
      Notification notification = Notification.of(action.parameters());
      if ((resource.equals(service) || resource.startsWith(service + ":"))
          && (notification != null || Notification.TASKS.contains(action.task()))) {
        plan.add(
            (notification == null ? action.task() : notification.label()) + " " + action.node());
      }
    }
    return plan;
  }
}
