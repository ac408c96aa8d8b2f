package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Step.Kind;
import java.util.ArrayList;
import java.util.List;

/** Draws clocks that are up to an hour ahead or behind while a signer leaves its machine. */
final class WrongClocks {
  /** Small errors are the likelier to hide, because a lag of the same length can offset them. */
  private static final List<Integer> SECONDS = List.of(10, 20, 30, 60, 60, 120, 600, 3600);

  private static final List<Integer> SECONDS_WITH_LAG = List.of(15, 30, 45, 60);

  private final List<String> nodes;
  private final Dice dice;

  WrongClocks(List<String> nodes, Dice dice) {
    this.nodes = nodes;
    this.dice = dice;
  }

  /** Returns the steps around a departure. The first of them begins at most 100 s before it. */
  List<Step> around(long departure) {
    return switch (dice.between(0, 3)) {
      case 0 -> List.of(wrongClock(Step.BYSTANDER, anyError(), departure, 5));
      case 1 -> nodes.stream().map(node -> wrongClock(node, anyError(), departure, -10)).toList();
      case 2 -> equallyWrong(anyError(), departure);
      default -> behindWithLaggingFollower(departure);
    };
  }

  /** The follower's old blocks then look current. */
  private List<Step> behindWithLaggingFollower(long departure) {
    int seconds = dice.pick(SECONDS_WITH_LAG);
    List<Step> steps = new ArrayList<>(equallyWrong(-seconds, departure));
    long blocks = seconds / SimulatedChain.BLOCK_TIME.toSeconds() + dice.between(0, 10);
    long lead = SimulatedChain.BLOCK_TIME.multipliedBy(blocks).toMillis() + dice.millis(0, 10);
    steps.add(
        StepGenerator.exact(
            departure - lead,
            Kind.LAG,
            Step.BYSTANDER,
            Long.toString(blocks),
            lead + dice.millis(40, 90)));
    return steps;
  }

  private List<Step> equallyWrong(int seconds, long departure) {
    Step first = wrongClock(nodes.get(0), seconds, departure, 5);
    return nodes.stream()
        .map(node ->
            StepGenerator.exact(
                first.atMillis(), Kind.WRONG_CLOCK, node, first.argument(), first.durationMillis()))
        .toList();
  }

  private Step wrongClock(String node, int seconds, long departure, int minLeadSeconds) {
    long lead = dice.millis(minLeadSeconds, 100);
    return StepGenerator.exact(
        departure - lead,
        Kind.WRONG_CLOCK,
        node,
        Integer.toString(seconds),
        lead + dice.millis(15, 120));
  }

  /** A clock that is behind is the dangerous one. */
  private int anyError() {
    return dice.pick(SECONDS) * (dice.chance(0.7) ? -1 : 1);
  }
}
