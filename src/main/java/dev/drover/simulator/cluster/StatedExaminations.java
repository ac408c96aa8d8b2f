package dev.drover.simulator.cluster;

import dev.drover.executor.check.CheckReading;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.model.plan.ExaminationResult.MissingFile;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ExaminationFault;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.scheduler.ExaminationPlanner;
import dev.drover.scheduler.ExaminationPlanner.NodePlan;
import dev.drover.simulator.scenario.ScenarioEvent.CheckReturns;
import dev.drover.simulator.scenario.ScenarioEvent.ExaminationReturns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Records the results that a scenario gives to the examinations that its nodes run at present. */
public final class StatedExaminations {
  private final SimulatedWorld world;

  public StatedExaminations(SimulatedWorld world) {
    this.world = world;
  }

  /** Applies a result to the first built-in examination of each of some primitives. */
  public void apply(ExaminationReturns event, Set<String> primitives) {
    String reason = event.reason();
    if (reason == null) {
      replace(
          event.node(),
          subject ->
              subject.kind() != ExaminationKind.CHECK && primitives.contains(subject.resource()),
          List.of());
      return;
    }
    NodePlan plan = planOf(event.node());
    Map<String, Examination> first = new TreeMap<>();
    plan.examinations().stream()
        .filter(each -> each.check().isEmpty() && primitives.contains(each.subject().resource()))
        .forEach(each -> first.putIfAbsent(each.subject().resource(), each));
    if (first.isEmpty()) {
      world
          .log()
          .addError(
              "%s does not examine %s now: a node examines only what it could take over"
                  .formatted(event.node(), event.resource()));
    }
    List<MissingFile> missing =
        Stream.ofNullable(event.missingFile()).map(path -> new MissingFile(List.of(path))).toList();
    Defect defect = new Defect(reason, missing, false);
    for (Examination each : first.values()) {
      replace(
          event.node(),
          each.subject()::equals,
          List.of(
              new ExaminationFault(
                  each.subject(), reason, false, plan.providers().findFor(each, defect))));
    }
  }

  /** Applies the result of a check wherever that runs as an examination. */
  public void apply(CheckReturns event, Configuration configuration) {
    if (CheckConfig.allIn(configuration)
        .noneMatch(check -> check.isExamination() && check.name().equals(event.check()))) {
      return;
    }
    for (NodeConfig node : configuration.nodes()) {
      Predicate<ExaminationSubject> isMeant =
          subject ->
              subject.kind() == ExaminationKind.CHECK
                  && event.appliesTo(subject.name(), subject.resource(), node.name());
      List<ExaminationFault> faults = new ArrayList<>();
      for (Examination each : planOf(node.name()).examinations()) {
        if (isMeant.test(each.subject())) {
          world.faults().log().occurred(event);
          CheckConfig check = each.check().orElseThrow();
          findProblem(event, check)
              .ifPresent(problem ->
                  faults.add(
                      new ExaminationFault(
                          each.subject(), problem, check.affectsOnlyStatus(), "")));
        }
      }
      replace(node.name(), isMeant, faults);
    }
  }

  private static Optional<String> findProblem(CheckReturns event, CheckConfig check) {
    return event.fails()
        ? Optional.of("simulated failure")
        : Optional.ofNullable(event.value())
            .map(value -> CheckReading.ofValue(check, value).problem());
  }

  private NodePlan planOf(String name) {
    for (Partition partition : world.membership().partitions()) {
      ClusterState state = partition.controller().state();
      Optional<NodeState> node = state.status().findNode(name).filter(NodeState::belongsToCluster);
      if (node.isPresent()) {
        return new ExaminationPlanner(state, world.machines().clock())
            .plan(node.get(), devicesOf(name, state.configuration()), Integer.MAX_VALUE);
      }
    }
    return NodePlan.omitting("it is offline");
  }

  private static List<Examination> devicesOf(String node, Configuration configuration) {
    return FencingTargetOptions.allOf(configuration).stream()
        .flatMap(device ->
            configuration.nodes().stream()
                .map(NodeConfig::name)
                .filter(target -> !target.equals(node) && device.mayFence(target))
                .map(
                    target -> new ExaminationSubject(ExaminationKind.FENCING, device.id(), target)))
        .map(Examination::of)
        .toList();
  }

  private void replace(
      String node, Predicate<ExaminationSubject> isReplaced, List<ExaminationFault> found) {
    world
        .membership()
        .updateStatus(status -> {
          List<ExaminationFault> faults = new ArrayList<>(ExaminationFault.of(status.node(node)));
          faults.removeIf(fault -> isReplaced.test(fault.subject()));
          faults.addAll(found);
          status.node(node).set(NodeFlag.FAILED_EXAMINATIONS, faults.isEmpty() ? null : faults);
        });
  }
}
