package dev.drover.explanation.reason;

import dev.drover.explanation.reason.NodeScore.Factor;
import dev.drover.explanation.reason.NodeScore.Origin;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Wording.Length;
import dev.drover.model.plan.StopReasons;
import java.util.Map;
import java.util.function.Function;

/**
 * Has plain words for the terse reasons that built-in rules give. The rules keep their own words,
 * because codes in JSON and the reports in Pacemaker's format contain them.
 */
final class Glossary {
  /** What is wrong with a node, as the rest of a sentence about it. */
  private record Predicate(String present, String past) {}

  private static final Map<String, Predicate> OF_NODES =
      Map.of(
          "peer is no longer part of the cluster",
          new Predicate("{does|do} not answer", "did not answer"),
          "peer was lost before it had left, and its vote is needed",
          new Predicate(
              "stopped answering during a shutdown", "stopped answering during a shutdown"),
          "peer has not been seen by the cluster",
          new Predicate("{has|have} never joined the cluster", "had never joined the cluster"),
          "peer failed Pacemaker membership criteria",
          new Predicate(
              "{is|are} not admitted to the cluster", "{was|were} not admitted to the cluster"),
          "peer process is no longer available",
          new Predicate("{has|have} no daemon that answers", "had no daemon that answered"),
          "peer pending timed out on joining the process group",
          new Predicate("did not finish joining in time", "did not finish joining in time"),
          "deadman ticket was lost",
          new Predicate(
              "ran a service whose ticket was revoked", "ran a service whose ticket was revoked"),
          "node is unclean",
          new Predicate("{is|are} in an unknown state", "{was|were} in an unknown state"));

  /** Noun phrases, by a pattern of the reason for a score. */
  private static final Map<String, String> OF_SCORES =
      Map.of(
          "a completed handover",
          "being able to sign there without a wait",
          "its last signatures",
          "having signed there last",
          "its follower",
          "the location of its follower",
          "its newer blocks",
          "the newer blocks there",
          "the wait of (.+)",
          "the takeover that $1 waits for there",
          "a running instance of (.+)",
          "the instance of $1 that still runs there");

  /** Clauses, by a pattern of the reason for an action on a resource. */
  private static final Map<String, String> OF_ACTIONS =
      Map.of(
          StopReasons.NO_NODE,
          "no node can run it",
          "resource definition change",
          Phrases.of(Reason.Condition.PARAMETERS_CHANGED),
          "being multiply active",
          "it is active on several nodes",
          "required stonith",
          "its node is unfenced again",
          "required (\\S+) \\S+",
          "it restarts with $1",
          "unrunnable (\\S+) \\S+",
          "an action of $1 must come first, but cannot run");

  private final Wording wording;

  Glossary(Wording wording) {
    this.wording = wording;
  }

  /** Returns the reason for an action or a fencing, for a sentence that has named its subject. */
  String ofReported(String reported) {
    return OF_NODES.containsKey(reported) ? present("", reported) : translate(reported, OF_ACTIONS);
  }

  /** Returns why a node has to be fenced, as a clause that names it. */
  String namingNode(String node, String reported) {
    return aboutNode("%s ", node, reported, Predicate::present);
  }

  /** Returns why a node has to be fenced, for a sentence that has named it. */
  String present(String node, String reported) {
    return aboutNode("{it|they} ", node, reported, Predicate::present);
  }

  /** Returns why a node was fenced, for a sentence that has named it. */
  String past(String node, String reported) {
    return aboutNode("{it|they} ", node, reported, Predicate::past);
  }

  private String aboutNode(
      String subject, String node, String reported, Function<Predicate, String> tense) {
    Predicate predicate = wording.style().isPlain() ? OF_NODES.get(reported) : null;
    return predicate == null ? reported : wording.say(subject + tense.apply(predicate), node);
  }

  /** Returns the phrase for a link. "Cannot follow" would seem to be about the new node. */
  String of(Link link, String node) {
    boolean isShort = wording.is(Length.SHORT);
    return wording.style().isPlain() && isShort && link == Link.DEPENDENT_BANNED && !node.isEmpty()
        ? "%1$s cannot run on %3$s: %2$s"
        : Phrases.of(link, isShort);
  }

  /** Returns a noun phrase for a factor, without its owners. */
  String of(Factor factor) {
    if (wording.style().isPlain() && factor.origin() == Origin.MOVE_COMMAND) {
      return "an operator's move";
    }
    String given = Phrases.of(factor);
    return wording.style().isPlain() && factor.origin() == Origin.BUILT_IN_RULE
        ? translate(given, OF_SCORES)
        : given;
  }

  private static String translate(String given, Map<String, String> byPattern) {
    return byPattern.entrySet().stream()
        .filter(words -> given.matches(words.getKey()))
        .findFirst()
        .map(words -> given.replaceFirst(words.getKey(), words.getValue()))
        .orElse(given);
  }
}
