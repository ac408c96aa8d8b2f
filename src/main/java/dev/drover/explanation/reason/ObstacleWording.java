package dev.drover.explanation.reason;

import dev.drover.explanation.reason.Reason.About;
import dev.drover.explanation.reason.Reason.Banned;
import dev.drover.explanation.reason.Reason.Colocated;
import dev.drover.explanation.reason.Reason.ConditionMet;
import dev.drover.explanation.reason.Reason.Configured;
import dev.drover.explanation.reason.Reason.Contradiction;
import dev.drover.explanation.reason.Reason.Deadlock;
import dev.drover.explanation.reason.Reason.Derived;
import dev.drover.explanation.reason.Reason.Effect;
import dev.drover.explanation.reason.Reason.Failure;
import dev.drover.explanation.reason.Reason.FailureCount;
import dev.drover.explanation.reason.Reason.FatalFailure;
import dev.drover.explanation.reason.Reason.LocationBan;
import dev.drover.explanation.reason.Reason.MemberBanned;
import dev.drover.explanation.reason.Reason.MissedPromotion;
import dev.drover.explanation.reason.Reason.Occupied;
import dev.drover.explanation.reason.Reason.OtherAction;
import dev.drover.explanation.reason.Reason.OwnRule;
import dev.drover.explanation.reason.Reason.Relation;
import dev.drover.explanation.reason.Reason.Shortage;
import dev.drover.explanation.reason.Reason.TooFewInstances;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Reason.Via;
import dev.drover.explanation.reason.Wording.Length;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.ConditionExpression.DateTest;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.SwitchoverConstraint;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.NodeCapacity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts into words what keeps a resource from a node or an action. */
final class ObstacleWording {
  private static final Map<String, String> COMPARISONS =
      Map.of(
          "lt", "less than", "lte", "at most", "gt", "more than", "gte", "at least", "ne", "not");

  private final Wording wording;

  ObstacleWording(Wording wording) {
    this.wording = wording;
  }

  String of(Failure failure) {
    String operation = failure.operation(wording.style());
    return failure.resource() == null
        ? wording.say("its %2$s on %1$s failed (%3$s)", failure.node(), operation, failure.error())
        : "the %s of %s failed there (%s)"
            .formatted(operation, failure.resource(), failure.error());
  }

  String of(FailureCount failures) {
    boolean isInfinite = failures.count() >= Score.LIMIT;
    String count =
        wording.say(
            isInfinite ? "it failed on %s" : "it failed %2$d times on %1$s",
            failures.node(),
            failures.count());
    Failure last = failures.last();
    if (last == null) {
      return count;
    }
    if (isInfinite || failures.count() == 1) {
      return wording.of(last);
    }
    if (wording.is(Length.SHORT)) {
      return Wording.note(count, last.error());
    }
    return count + ", most recently because " + wording.of(last);
  }

  String of(FatalFailure fatal) {
    return wording.of(fatal.reason());
  }

  String of(Banned ban) {
    if (wording.style().isPlain()
        && ban.effect() == Effect.BANS
        && isNoun(ban.reason())
        && !isRule(ban.reason())) {
      return wording.say("it cannot run on %s due to %s", ban.node(), wording.of(ban.reason()));
    }
    return wording.of(ban.reason())
        + (isNoun(ban.reason()) ? " " : ", which ")
        + wording.say(Phrases.of(ban.effect()), ban.node());
  }

  String of(Contradiction conflict) {
    return (conflict.isBan() ? "%s bans `%s` from `%s`" : "%s pins `%s` to `%s`")
        .formatted(
            conflict.id().startsWith(LocationConstraint.COMMAND_ID + "-")
                ? "another command"
                : constraint(conflict.id()),
            conflict.resource(),
            conflict.node());
  }

  String of(ConditionMet met) {
    if (met.test() instanceof AttributeTest test) {
      if (met.value() == null) {
        return test.attribute() + " is not set";
      }
      String comparison = COMPARISONS.get(test.operation());
      return test.attribute()
          + "="
          + met.value()
          + (comparison == null ? "" : ", %s %s".formatted(comparison, test.value()));
    }
    DateTest test = (DateTest) met.test();
    if (test.spec().isEmpty()) {
      return test.end() != null ? "until " + test.end() : "since " + test.start();
    }
    return test.spec().entrySet().stream()
        .map(part -> part.getKey() + "=" + part.getValue())
        .sorted()
        .collect(Collectors.joining(", "));
  }

  String of(Shortage shortage) {
    return Wording.note(shortage(shortage), users(shortage));
  }

  String of(Occupied occupied) {
    Reason hold = occupied.hold();
    String separation = wording.of(occupied.separation());
    return wording
        .decider(hold)
        .or(() -> hold.find(Configured.class).flatMap(set -> set.options().stream().findFirst()))
        .map(noun ->
            wording.is(Length.SHORTER)
                ? "%s holds the anti-colocated %s on %s"
                    .formatted(noun, occupied.other(), wording.list(List.of(occupied.node())))
                : separation + " and is held there by " + noun)
        .orElse(separation);
  }

  String of(Deadlock deadlock) {
    Stream<String> actions =
        deadlock.cycle().stream()
            .map(it -> "the %s of %s".formatted(it.task().text(), it.resource()));
    String rule = deadlock.rule();
    return (rule.isEmpty()
            ? "the orders form a cycle"
            : wording.of(Topic.RULE.of(rule)) + " closes a cycle")
        + (wording.is(Length.SHORTEST)
            ? ""
            : ": " + wording.list(actions.toList()) + " wait for each other");
  }

  String of(Colocated colocated) {
    Via further = colocated.further();
    boolean namesId =
        colocated.colocation().score().isNegative()
            && isByNode(colocated)
            && !colocated.colocation().id().startsWith("#");
    if (further != null) {
      return wording.clauses().via(further, colocated.node());
    }
    String clause = colocation(colocated);
    if (colocated.rule() != null) {
      return Wording.note(clause, wording.of(Topic.RULE.of(colocated.rule())));
    }
    return namesId
        ? Wording.note(clause, "colocation `%s`".formatted(colocated.colocation().id()))
        : clause;
  }

  String of(OwnRule rule) {
    Long until = rule.until();
    Reason event = rule.event();
    String text =
        wording.of(Topic.RULE.of(rule.rule()))
            + " "
            + wording.say(Phrases.of(rule.effect()), rule.node())
            + (until == null ? "" : " until " + wording.date(until));
    return Wording.note(text, wording.is(Length.SHORTEST) ? "" : rule.note())
        + (event == null || wording.is(Length.SHORTER) ? "" : ", because " + wording.of(event));
  }

  String of(LocationBan ban) {
    String id = ban.id();
    if (SwitchoverConstraint.RETURN.matches(id)) {
      return "a failed switchover " + wording.say(Phrases.of(ban.effect()), ban.node());
    }
    if (SwitchoverConstraint.RESTART.matches(id)) {
      return "a restart in progress " + wording.say(Phrases.of(ban.effect()), ban.node());
    }
    if (LocationConstraint.isMadeByCommand(id) && ban.effect() == Effect.BANS) {
      return wording.say("it is banned from %s by a command", ban.node());
    }
    return (LocationConstraint.isMadeByCommand(id) ? "a command" : constraint(id))
        + " "
        + wording.say(Phrases.of(ban.effect()), ban.node());
  }

  String of(MemberBanned ban) {
    return wording.say(
        "%2$s cannot run on %1$s, because %3$s",
        ban.node(), ban.member(), wording.of(ban.reason()));
  }

  String of(MissedPromotion missed) {
    Colocation colocation = missed.colocation();
    return "it is %s instance of %s, because the colocation `%s` is optional (score %s)"
        .formatted(
            missed.hasInstance() ? "beside an unpromoted" : "without the promoted",
            colocation.primary(),
            colocation.id(),
            colocation.score());
  }

  String of(TooFewInstances few) {
    return "%1$s must start first with at least %2$d instances, but has %3$d (clone-min=%2$d)"
        .formatted(few.name(), few.minimum(), few.running());
  }

  String of(OtherAction other) {
    return Phrases.of(other.progress()).formatted(action(other));
  }

  private String shortage(Shortage shortage) {
    return shortage.missing().keySet().equals(Set.of(NodeCapacity.SERVICES))
        ? wording.say("%s {has|have} insufficient capacity (service limit)", shortage.node())
        : wording.say(
            "%s {lacks|lack} capacity (%s)",
            shortage.node(),
            shortage.missing().entrySet().stream()
                .map(amount -> amount.getValue() + " " + amount.getKey())
                .collect(Collectors.joining(" and ")));
  }

  String users(Shortage shortage) {
    return shortage.users().isEmpty() ? "" : "in use by " + wording.list(shortage.users());
  }

  private static boolean isNoun(Reason reason) {
    return reason instanceof Derived derived && !(reason instanceof FatalFailure)
        ? isNoun(derived.reason())
        : reason instanceof About about
            && (about.topic() == Topic.QUOTED || about.topic() == Topic.RULE_APPLIES);
  }

  private static boolean isRule(Reason reason) {
    return reason
        .find(About.class)
        .filter(about -> about.topic() == Topic.RULE_APPLIES)
        .isPresent();
  }

  static String constraint(String id) {
    return "the constraint `%s`".formatted(id);
  }

  private static boolean isByNode(Colocated colocated) {
    return colocated.colocation().nodeAttribute().equals(Colocation.NODE);
  }

  private String colocation(Colocated colocated) {
    Colocation colocation = colocated.colocation();
    if (colocated.otherNodes().isEmpty()) {
      return colocated.isPromoted()
          ? "it needs %s, which is not promoted".formatted(colocated.other())
          : byNode(colocated);
    }
    if (isByNode(colocated)) {
      return byNode(colocated);
    }
    return "the colocation `%s` requires %s `%s` as %s has on %s"
        .formatted(
            colocation.id(),
            colocation.score().isNegative() ? "not the same" : "the same",
            colocation.nodeAttribute(),
            other(colocated),
            wording.list(colocated.otherNodes()));
  }

  /** Words a colocation as if it compared nodes, and not their attributes. */
  private String byNode(Colocated colocated) {
    if (colocated.colocation().score().isNegative()) {
      return wording.of(Relation.SEPARATED.of(colocated.node(), other(colocated)));
    }
    return other(colocated)
        + ", which must be on the same node, "
        + (colocated.otherNodes().isEmpty()
            ? "does not run"
            : "is on " + wording.list(colocated.otherNodes()));
  }

  static String other(Colocated colocated) {
    if (colocated.isPromoted()) {
      return "the promoted instance of " + colocated.other();
    }
    Colocation colocation = colocated.colocation();
    boolean isUnpromoted =
        colocation.primaryRole() == Role.UNPROMOTED
            && colocation.primary().equals(colocated.other());
    return (isUnpromoted ? "an unpromoted instance of " : "") + colocated.other();
  }

  static String action(OtherAction action) {
    return "the %s of %s%s"
        .formatted(
            action.task(), action.resource(), action.node() == null ? "" : " on " + action.node());
  }
}
