package dev.drover.scheduler.placement;

import dev.drover.model.Score;
import dev.drover.scheduler.placement.ScoreHistory.CapacityShortage;
import dev.drover.scheduler.placement.ScoreHistory.ScoreTerm;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Holds a score for each node. If the decision is to be explained, it also holds their terms. */
final class NodeScores {
  static final int BAN = -Score.LIMIT;

  private final String resource;
  private final int[] sums;
  private final @Nullable List<ScoreTerm> terms;

  NodeScores(String resource, int nodeCount, boolean keepsTerms) {
    this(resource, new int[nodeCount], keepsTerms ? new ArrayList<>() : null);
  }

  private NodeScores(String resource, int[] sums, @Nullable List<ScoreTerm> terms) {
    this.resource = resource;
    this.sums = sums;
    this.terms = terms;
  }

  /** Adds like {@link Score#plus}, without creating objects. */
  static int sum(int one, int other) {
    if (one <= BAN || other <= BAN) {
      return BAN;
    }
    return Math.max(one, other) >= Score.LIMIT
        ? Score.LIMIT
        : Math.max(BAN, Math.min(Score.LIMIT, one + other));
  }

  NodeScores copy() {
    return new NodeScores(resource, sums.clone(), terms == null ? null : new ArrayList<>(terms));
  }

  /** Returns scores of 0 for the same resource. */
  NodeScores blank() {
    return new NodeScores(resource, sums.length, terms != null);
  }

  int on(TargetNode node) {
    return sums[node.index];
  }

  int highest() {
    return Arrays.stream(sums).max().orElse(0);
  }

  int at(int nodeIndex) {
    return sums[nodeIndex];
  }

  List<ScoreTerm> termsOn(TargetNode node) {
    return terms == null
        ? List.of()
        : terms.stream().filter(term -> term.node().equals(node.id)).toList();
  }

  void add(TargetNode node, int score, Object cause) {
    add(node, score, cause, List.of());
  }

  void add(TargetNode node, int score, Object cause, List<ScoreTerm> sources) {
    sums[node.index] = sum(sums[node.index], score);
    if (terms != null && score != 0) {
      terms.add(new ScoreTerm(resource, node.id, new Score(score), cause, sources));
    }
  }

  void addAll(NodeScores other) {
    for (int i = 0; i < sums.length; i++) {
      sums[i] = sum(sums[i], other.sums[i]);
    }
    if (terms != null && other.terms != null) {
      terms.addAll(other.terms);
    }
  }

  /** Adds the score that another resource has for one node to the score for a node. */
  void addFrom(NodeScores other, TargetNode source, TargetNode node) {
    sums[node.index] = sum(sums[node.index], other.on(source));
    if (terms != null) {
      for (ScoreTerm term : other.termsOn(source)) {
        terms.add(new ScoreTerm(resource, node.id, term.score(), term.cause(), term.sources()));
      }
    }
  }

  /** Bans the nodes that have too little free capacity. */
  void banFullNodes(List<TargetNode> nodes, Map<String, Integer> required) {
    for (TargetNode node : nodes) {
      Map<String, Integer> missing = node.findShortage(required);
      if (!missing.isEmpty()) {
        add(node, BAN, new CapacityShortage(missing));
      }
    }
  }

  /** Returns those of some nodes that are not banned, in a list that the caller may change. */
  List<TargetNode> findUnbanned(List<TargetNode> nodes) {
    List<TargetNode> unbanned = new ArrayList<>(nodes);
    unbanned.removeIf(node -> on(node) == BAN);
    return unbanned;
  }

  /** Rules out a node that the resource was never meant for. This needs no term. */
  void omit(TargetNode node) {
    sums[node.index] = BAN;
  }
}
