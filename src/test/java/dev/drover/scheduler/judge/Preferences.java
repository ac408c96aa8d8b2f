package dev.drover.scheduler.judge;

import static dev.drover.scheduler.judge.Cluster.INFINITY;

import dev.drover.scheduler.judge.Cluster.Colocation;
import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Goal 6: compares placements by their scores, without assuming how a scheduler weighs the scores
 * of one service against those of another.
 */
final class Preferences {
  private final Situation situation;
  private final Placement before;

  Preferences(Outcome outcome) {
    situation = outcome.constraints().situation;
    before = outcome.before();
  }

  static boolean sharesNode(Colocation colocation, Placement placement) {
    return !Collections.disjoint(
        placement.of(colocation.dependent().first()).nodes(),
        placement.of(colocation.primary().first()).nodesWith(colocation.primaryRole()));
  }

  /** Adds up the locations and the stickiness of the instances of a service. */
  int score(Service service, Instances instances) {
    List<String> unclaimed = new ArrayList<>(before.of(service).nodes());
    int sum = 0;
    for (String node : instances.nodes()) {
      int stickiness = unclaimed.remove(node) ? service.resource.stickiness : 0;
      int location = situation.locationScore(service, Role.ANY, node);
      sum += stickiness == INFINITY ? INFINITY : Math.min(INFINITY, stickiness + location);
    }
    return sum;
  }

  /** Returns whether no score of a service speaks for the other instances. */
  boolean areAsGood(Service service, Instances these, Instances others) {
    ToIntFunction<String> agent = service.resource::promotionScore;
    ToIntFunction<String> role = node -> situation.locationScore(service, Role.PROMOTED, node);
    ToIntFunction<String> location = node -> situation.locationScore(service, Role.ANY, node);
    return score(service, these) >= score(service, others)
        && sum(these.nodes(), agent) >= sum(others.nodes(), agent)
        && sum(these.nodes(), role) >= sum(others.nodes(), role)
        && Stream.of(agent, role, location)
            .allMatch(term -> sum(these.promoted(), term) >= sum(others.promoted(), term));
  }

  private static int sum(List<String> nodes, ToIntFunction<String> term) {
    return nodes.stream().mapToInt(term).sum();
  }

  /** Returns whether a placement meets each finite colocation that another one meets. */
  boolean meetsColocationsOf(Placement other, Placement placement) {
    return situation.cluster.colocations.stream()
        .filter(each -> !each.isMandatory() && isMet(each, other))
        .allMatch(each -> isMet(each, placement) || cannotFollow(each, placement));
  }

  private static boolean isMet(Colocation colocation, Placement placement) {
    return sharesNode(colocation, placement) == (colocation.score() > 0);
  }

  /** The failure or ban of a resource that only prefers another is no reason to move that one. */
  private boolean cannotFollow(Colocation colocation, Placement placement) {
    Service primary = colocation.primary().first();
    return colocation.score() > 0
        && placement.of(primary).equals(before.of(primary))
        && placement.of(primary).nodesWith(colocation.primaryRole()).stream()
            .noneMatch(node -> situation.mayRun(colocation.dependent().first(), node));
  }
}
