package dev.drover.daemon.simulation;

import static dev.drover.daemon.simulation.StepGenerator.exact;

import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Step.Trigger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws the options of a cluster, and the changes that an operator makes to its file later. */
final class ConfigurationGenerator {
  /** The time at which the options are applied, before the first fault. */
  private static final long OPTIONS_MILLIS = 25_000;

  private static final String NO_PROBES = "enable-startup-probes=false";

  /** The alternatives for each option. */
  private static final List<List<String>> OPTIONS =
      List.of(
          List.of("resource-stickiness=100", "resource-stickiness=INFINITY"),
          List.of("migration-threshold=1", "migration-threshold=3"),
          List.of("failure-timeout=20s", "failure-timeout=60s"),
          List.of("on-fail=block", "on-fail=stop", "on-fail=standby", "on-fail=fence"),
          List.of("start-on-fail=block", "start-on-fail=fence", "stop-on-fail=block"),
          List.of(
              "no-quorum-policy=freeze",
              "no-quorum-policy=demote",
              "no-quorum-policy=ignore",
              "no-quorum-policy=fence"),
          List.of(NO_PROBES),
          List.of("shutdown-lock=true", "shutdown-lock=true+shutdown-lock-limit=30s"),
          List.of("start-failure-is-fatal=false+migration-threshold=3"),
          List.of("concurrent-fencing=false", "batch-limit=1", "node-action-limit=1"),
          List.of("multiple-active=stop_unexpected"));

  private final Setup setup;
  private final Dice dice;
  private final List<String> options = new ArrayList<>(List.of("base"));

  ConfigurationGenerator(Setup setup, Dice dice) {
    this.setup = setup;
    this.dice = dice;
  }

  List<Step> draw() {
    List<Step> steps = new ArrayList<>();
    if (dice.chance(0.55)) {
      OPTIONS.stream().filter(option -> dice.chance(0.22)).map(dice::pick).forEach(options::add);
      steps.add(exact(OPTIONS_MILLIS, Kind.CONFIGURE_FOR_GOOD, "n1", withOptions("base"), 0));
    }
    if (dice.chance(0.45)) {
      for (long start : StepGenerator.BURST_STARTS) {
        steps.addAll(dice.chance(0.25) ? maintenance(start) : changes(start));
      }
    }
    return steps;
  }

  /** Draws up to two files. Each has only its own edits, so it also undoes those before it. */
  private List<Step> changes(long start) {
    List<Step> steps = new ArrayList<>();
    for (int count = dice.between(0, 2); count > 0; count--) {
      steps.add(
          new Step(
              start + dice.millis(-10, 25),
              dice.chance(0.7)
                  ? Trigger.NOW
                  : dice.pick(List.of(Trigger.OPERATION, Trigger.FENCING, Trigger.FAULT)),
              Kind.CONFIGURE,
              Step.LEADER,
              withOptions(dice.chance(0.25) ? edit() + "+" + edit() : edit()),
              0));
    }
    return steps;
  }

  private String edit() {
    String node = dice.pick(setup.nodeNames());
    List<String> edits =
        new ArrayList<>(
            List.of(
                "base",
                "parameters=" + dice.between(1, 9),
                "remove",
                "target-role=Stopped",
                "ban=" + node,
                "prefer=" + node));
    // Only a probe tells the cluster that a new resource is the service that runs already.
    if (!options.contains(NO_PROBES)) {
      edits.addAll(List.of("rename", "agent=other", "ban-undiscovered=" + node));
    }
    if (setup.has(Feature.GROUP)) {
      edits.addAll(List.of("ungroup", "rename-group", "remove-group"));
    }
    return dice.pick(edits);
  }

  /** Leaves {@code web} to the operator for a while, who may move or edit it, and stop a daemon. */
  private List<Step> maintenance(long start) {
    String mode =
        dice.pick(List.of("maintenance-mode=true", "is-managed=false", "maintenance=true"));
    String node = dice.pick(setup.nodeNames());
    long begin = start + dice.millis(-15, 10);
    List<Step> steps = new ArrayList<>();
    steps.add(exact(begin, Kind.CONFIGURE, Step.LEADER, withOptions(mode), 0));
    if (dice.chance(0.6)) {
      steps.add(exact(begin + 6_000, Kind.MOVE_IF_UNMANAGED, node, "web", 0));
    }
    if (dice.chance(0.4)) {
      steps.add(exact(begin + 8_000, Kind.SHUT_DOWN, node, "", dice.millis(5, 35)));
    }
    String edit = "base";
    if (dice.chance(0.3)) {
      edit = dice.pick(List.of("parameters=3", "rename", "rename+parameters=3"));
      steps.add(
          exact(begin + 9_000, Kind.CONFIGURE, Step.LEADER, withOptions(mode + "+" + edit), 0));
    }
    if (dice.chance(0.85)) {
      steps.add(
          exact(
              begin + dice.millis(10, 30),
              Kind.CONFIGURE_FOR_GOOD,
              Step.LEADER,
              withOptions(edit),
              0));
    }
    return steps;
  }

  private String withOptions(String edits) {
    return Stream.concat(options.stream(), Stream.of(edits))
        .distinct()
        .collect(Collectors.joining("+"));
  }
}
