package dev.drover.simulator.cluster;

import dev.drover.simulator.scenario.ScenarioEvent.LinkBreaks;
import dev.drover.simulator.scenario.ScenarioEvent.NetworkSplits;
import java.util.List;

/** Applies the events of the network, and notes what follows from them without being stated. */
public final class NetworkFaults {
  private final SimulatedWorld world;
  private final SimulatedMachines machines;

  public NetworkFaults(SimulatedWorld world) {
    this.world = world;
    machines = world.machines();
  }

  public void split(NetworkSplits split) {
    List<String> unnamed =
        machines.voters().stream()
            .filter(voter -> machines.machine(voter).hasPower())
            .filter(voter -> split.partitions().stream().noneMatch(side -> side.contains(voter)))
            .toList();
    if (!unnamed.isEmpty()) {
      world
          .log()
          .addNote(
              "this also isolates %s, because a voter that the step does not name reaches no other one; for one broken link, write `the link between \"%s\" and \"%s\" breaks`"
                  .formatted(
                      String.join(" and ", unnamed),
                      firstOf(split.partitions().get(0)),
                      firstOf(split.partitions().get(1))));
    }
    machines.splitNetwork(split.partitions());
    machines.setWithoutReach(split.withoutReach());
    world.membership().update();
  }

  private static String firstOf(List<String> side) {
    return side.stream().findFirst().orElse("NODE");
  }

  public void breakLink(LinkBreaks link) {
    for (String end : List.of(link.one(), link.other())) {
      if (!machines.voters().contains(end)) {
        world.log().addError("only a link between voters can break, but " + end + " has no vote");
        return;
      }
    }
    machines.brokenLinks().add(link.one(), link.other());
    world.membership().update();
    String leader = machines.brokenLinks().leader();
    if (leader != null && machines.voters().size() > 2) {
      world
          .log()
          .addNote(
              "%s is the leader here, and only a member that the leader does not reach is lost; any member can lead a real cluster, so also try this after `the leader changes`"
                  .formatted(leader));
    }
  }

  public void heal() {
    machines.healNetwork();
    world.membership().update();
  }

  /** Lets another member lead each partition, which reaches other members if a link is broken. */
  public void changeLeaders() {
    for (Partition partition : world.membership().partitions()) {
      partition.changeLeader();
      machines.brokenLinks().changeLeader(partition.members());
    }
    if (!machines.brokenLinks().isEmpty()) {
      world.membership().update();
    }
  }

  /** Describes the broken links, in a fixed order. */
  public List<String> describe() {
    return machines.brokenLinks().describe();
  }
}
