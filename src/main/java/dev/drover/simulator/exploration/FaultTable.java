package dev.drover.simulator.exploration;

import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.Grouping;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.FindingText;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.TaskName;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.Violation;
import dev.drover.simulator.cluster.PairObstacle;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Shows what each single fault does to each service. A group or clone is one service. Longer
 * sequences appear only as examples of {@link LostEligibleNodes}.
 *
 * @param services the outermost resources, without fencing devices
 */
public record FaultTable(List<String> services, List<Row> rows) {
  /** Similar faults are first those of a service, then those of a primitive. */
  private static final int TITLE_LEVELS = 2;

  /**
   * Faults with the same effects.
   *
   * @param title describes all of the faults
   * @param effects one for each service, with the longest downtime of the faults
   * @param fenced the nodes that are fenced
   * @param harmed the services that the cluster interrupts although no fault has hit them
   * @param outages the longest one of each service that has any
   * @param pairObstacles why a pair would behave differently, if the witnesses are not known
   */
  public record Row(
      String title,
      List<FaultSequence> sequences,
      List<Effect> effects,
      List<String> fenced,
      List<String> harmed,
      List<Outage> outages,
      List<PairObstacle> pairObstacles) {
    /** Describes each of the faults. */
    public List<String> faults() {
      return sequences.stream().map(sequence -> join(sequence, Fault::description)).toList();
    }
  }

  private static String join(FaultSequence sequence, Function<Fault, String> text) {
    return sequence.faults().stream().map(text).collect(Collectors.joining(", "));
  }

  /** A fault of the table, and its effect on each service. */
  record Entry(
      FaultSequence faults,
      List<Effect> effects,
      List<String> fenced,
      List<String> harmed,
      List<Outage> outages,
      List<PairObstacle> pairObstacles) {
    static Entry of(
        FaultSequence faults,
        List<StepReport> setup,
        List<StepReport> steps,
        List<Violation> violations,
        EndState end,
        TransitionPlanner planner) {
      StepReport last = steps.get(steps.size() - 1);
      List<EffectFinder> finders =
          findServices(steps.get(0).configuration())
              .map(service -> new EffectFinder(service, setup, steps, end))
              .toList();
      List<Effect> effects = finders.stream().map(finder -> finder.find(violations)).toList();
      List<Outage> outages = new ArrayList<>();
      for (int i = 0; i < finders.size(); i++) {
        finders.get(i).findOutage(effects.get(i), faults).ifPresent(outages::add);
        Optional<EffectFinder.UnnoticedDeath> death = finders.get(i).findUnnoticedDeath();
        if (death.isPresent()) {
          effects =
              new ImpairedServices(
                      last.configuration(),
                      planner.plan(last.views().get(0).state(), last.endTime()))
                  .mark(effects, effects.get(i), death.get());
        }
      }
      for (PairObstacle ignored : end.ignoredObstacles()) {
        effects = effects.stream().map(effect -> effect.withCaveat(ignored.caveat())).toList();
      }
      List<String> harmed = new HarmFinder(faults, steps).find(effects);
      return new Entry(
          faults, effects, findFencedNodes(faults, steps), harmed, outages, end.ignoredObstacles());
    }

    /** The outcome of a fencing race is simulated as a loss of power. */
    private static List<String> findFencedNodes(FaultSequence faults, List<StepReport> steps) {
      Stream<String> losers =
          faults.faults().stream()
              .filter(fault -> fault.kind() == Fault.Kind.FENCING_RACE)
              .flatMap(fault -> fault.events().stream())
              .map(event -> ((NodeEvent.LosesPower) event).node());
      Stream<String> targets =
          steps.stream()
              .flatMap(step -> step.performedActions().stream())
              .filter(PerformedAction::succeeded)
              .map(PerformedAction::action)
              .filter(action ->
                  action.kind() == ExecutorKind.FENCE && !FencingEffects.isUnfencing(action))
              .flatMap(action -> Stream.ofNullable(action.node()));
      return Stream.concat(losers, targets).distinct().sorted().toList();
    }

    /** Returns this entry with only those of its outages that are listed. */
    Entry withOnly(List<Outage> listed) {
      List<Outage> kept = outages.stream().filter(listed::contains).toList();
      return new Entry(faults, effects, fenced, harmed, kept, pairObstacles);
    }

    private boolean hangs() {
      return faults.faults().stream()
          .flatMap(fault -> fault.events().stream())
          .anyMatch(AgentEvent.OperationHangs.class::isInstance);
    }

    private List<List<String>> outcome() {
      return List.of(
          effects.stream().map(effect -> effect.kind() + " " + effect.nodes()).toList(),
          fenced,
          harmed);
    }
  }

  static FaultTable of(Configuration configuration, List<Entry> entries) {
    return new FaultTable(
        findServices(configuration).map(ResourceConfig::id).toList(), createRows(entries, 0));
  }

  /** Adds rows for longer sequences. Their titles are exact, because the timing matters. */
  FaultTable withExamples(List<Entry> examples) {
    List<Row> further = createRows(examples, TITLE_LEVELS);
    return new FaultTable(services, Stream.concat(rows.stream(), further.stream()).toList());
  }

  /**
   * Creates one row for similar faults if they have the same effects, otherwise more exact rows.
   */
  private static List<Row> createRows(List<Entry> entries, int level) {
    boolean isExact = level == TITLE_LEVELS;
    Map<String, List<Entry>> byTitle =
        entries.stream()
            .collect(
                Grouping.by(entry ->
                    join(
                        entry.faults,
                        fault -> isExact ? fault.description() : fault.title(level))));
    List<Row> rows = new ArrayList<>();
    byTitle.forEach((title, similar) -> {
      if (isExact || similar.stream().map(Entry::outcome).distinct().count() == 1) {
        rows.addAll(mergeRows(title, similar));
      } else {
        rows.addAll(createRows(similar, level + 1));
      }
    });
    return List.copyOf(rows);
  }

  /** Merges faults with the same effects. If a hanging operation takes longer, it gets a row. */
  private static List<Row> mergeRows(String title, List<Entry> similar) {
    List<Entry> failing = similar.stream().filter(entry -> !entry.hangs()).toList();
    Row all = mergeRow(title, similar);
    if (failing.isEmpty() || mergeRow(title, failing).effects().equals(all.effects())) {
      return List.of(all);
    }
    return List.of(
        mergeRow(title, failing),
        mergeRow(title + " (hangs)", similar.stream().filter(Entry::hangs).toList()));
  }

  private static Row mergeRow(String title, List<Entry> similar) {
    return new Row(
        title,
        similar.stream().map(Entry::faults).toList(),
        similar.stream().map(Entry::effects).reduce(FaultTable::longer).orElseThrow(),
        similar.get(0).fenced(),
        similar.get(0).harmed(),
        longestOutages(similar),
        similar.stream().flatMap(entry -> entry.pairObstacles.stream()).distinct().toList());
  }

  private static List<Outage> longestOutages(List<Entry> similar) {
    Map<String, Outage> byService = new LinkedHashMap<>();
    similar.stream()
        .flatMap(entry -> entry.outages.stream())
        .forEach(outage ->
            byService.merge(
                outage.service(), outage, (one, other) -> other.isLongerThan(one) ? other : one));
    return List.copyOf(byService.values());
  }

  /** Whether any fault leads to fencing. */
  public boolean hasFencing() {
    return rows.stream().anyMatch(row -> !row.fenced().isEmpty());
  }

  /** Whether any fault leads the cluster to interrupt a healthy service. */
  public boolean hasHarm() {
    return rows.stream().anyMatch(row -> !row.harmed().isEmpty());
  }

  /** Returns a sentence for each reason why some rows do not apply to a pair. */
  public List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (PairObstacle obstacle : PairObstacle.values()) {
      List<String> titles =
          rows.stream()
              .filter(row -> row.pairObstacles().contains(obstacle))
              .map(row -> "`" + row.title() + "`")
              .toList();
      if (!titles.isEmpty()) {
        warnings.add(
            "The results of %s apply only with a witness, because %s."
                .formatted(FindingText.names(titles), obstacle.sentence()));
      }
    }
    return warnings;
  }

  /** Returns each distinct reason of the effects, in the order of the table. */
  public List<String> reasons() {
    return rows.stream()
        .flatMap(row -> row.effects().stream())
        .flatMap(effect -> Stream.ofNullable(effect.note()))
        .distinct()
        .toList();
  }

  private static List<Effect> longer(List<Effect> one, List<Effect> other) {
    return IntStream.range(0, one.size())
        .mapToObj(i ->
            other.get(i).downtime().compareTo(one.get(i).downtime()) > 0
                ? other.get(i)
                : one.get(i))
        .toList();
  }

  /**
   * Whether a sequence is a single fault. A failure of fencing is shown with the loss of power that
   * reveals it, and that of a service's operation with a planned move. A halt or a lag is also
   * shown with each of these two.
   */
  static boolean shows(FaultSequence sequence, FaultCatalogue catalogue) {
    List<Fault.Kind> kinds = sequence.kinds();
    if (sequence.faultsByStep().size() > 1) {
      return false;
    }
    return kinds.size() == 1
        || isTakeoverWithChainFault(kinds)
        || kinds.equals(List.of(Fault.Kind.POWER_LOSS, Fault.Kind.FENCING_FAILURE))
        || (kinds.equals(List.of(Fault.Kind.PLANNED_MOVE, Fault.Kind.OPERATION_FAILURE))
            && sequence.faults().get(1).events().stream()
                .allMatch(event -> changesRole(event, catalogue)));
  }

  private static boolean isTakeoverWithChainFault(List<Fault.Kind> kinds) {
    return kinds.size() == 2
        && Set.of(Fault.Kind.POWER_LOSS, Fault.Kind.PLANNED_MOVE).contains(kinds.get(0))
        && Set.of(Fault.Kind.HALT, Fault.Kind.LAG, Fault.Kind.CHECK_FAILURE).contains(kinds.get(1));
  }

  private static boolean changesRole(ScenarioEvent event, FaultCatalogue catalogue) {
    String operation =
        event instanceof AgentEvent.OperationFails fails
            ? fails.operation()
            : ((AgentEvent.OperationHangs) event).operation();
    TaskName task = TaskName.of(operation);
    return (task.isStartOrPromote() || task.isStopOrDemote() || task.isMigration())
        && !catalogue.isFencingDevice(((AgentEvent) event).resource());
  }

  public static Stream<ResourceConfig> findServices(Configuration configuration) {
    return configuration.resources().stream()
        .filter(service ->
            service.container() != null
                || service
                    .selfAndDescendants()
                    .anyMatch(part -> part.agent() != null && !part.agent().isFenceDevice()));
  }
}
