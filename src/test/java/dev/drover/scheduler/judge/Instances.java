package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Cluster.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where one service runs.
 *
 * @param nodes a node for each instance, sorted; the instances of a unique clone count as alike
 * @param promoted those of the nodes where the instance is promoted
 */
record Instances(List<String> nodes, List<String> promoted) {
  static final Instances NONE = new Instances(List.of(), List.of());

  int count() {
    return nodes.size();
  }

  boolean runs() {
    return !nodes.isEmpty();
  }

  List<String> nodesWith(Role role) {
    return switch (role) {
      case ANY -> nodes;
      case PROMOTED -> promoted;
      case UNPROMOTED -> without(nodes, promoted);
    };
  }

  Instances plus(String node, boolean isPromoted) {
    return new Instances(with(nodes, node), isPromoted ? with(promoted, node) : promoted);
  }

  /** Returns whether these include the others, on the same nodes and in at least their roles. */
  boolean includes(Instances others) {
    return without(others.nodes, nodes).isEmpty() && promoted.containsAll(others.promoted);
  }

  /** Returns whether there are at least as many instances and promotions, on whichever nodes. */
  boolean areAsManyAs(Instances others) {
    return count() >= others.count() && promoted.size() >= others.promoted.size();
  }

  /** Returns whether an instance or the promoted role has left its node for another one. */
  boolean haveMovedFrom(Instances earlier) {
    return isMove(earlier.nodes, nodes) || isMove(earlier.promoted, promoted);
  }

  static boolean isMove(List<String> from, List<String> to) {
    return !without(from, to).isEmpty() && !without(to, from).isEmpty();
  }

  /** Removes one occurrence from a list of nodes for each occurrence in another one. */
  static List<String> without(List<String> nodes, List<String> removed) {
    List<String> rest = new ArrayList<>(nodes);
    removed.forEach(rest::remove);
    return rest;
  }

  private static List<String> with(List<String> nodes, String node) {
    return Stream.concat(nodes.stream(), Stream.of(node)).sorted().toList();
  }

  @Override
  public String toString() {
    return nodes.stream()
        .map(node -> promoted.contains(node) ? node + "*" : node)
        .collect(Collectors.joining(","));
  }
}
