package dev.drover.explanation.reason;

import dev.drover.explanation.reason.Reason.About;
import dev.drover.explanation.reason.Reason.AfterEvent;
import dev.drover.explanation.reason.Reason.Colocated;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.LocationBan;
import dev.drover.explanation.reason.Reason.Noted;
import dev.drover.explanation.reason.Reason.OtherAction;
import dev.drover.explanation.reason.Reason.OwnRule;
import dev.drover.explanation.reason.Reason.RelatedRule;
import dev.drover.explanation.reason.Reason.Shortage;
import dev.drover.explanation.reason.Reason.Tie;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Wording.Length;
import dev.drover.model.config.LocationConstraint;
import java.util.Optional;

/** Shortens a reason to the setting or rule that decided. */
final class SummaryWording {
  private final Wording wording;

  SummaryWording(Wording wording) {
    this.wording = wording;
  }

  String toRemember(Reason reason) {
    if (reason instanceof Tie tie) {
      return "because of equal scores"
          + (tie.lacksStickiness() ? " and no `resource-stickiness`" : "");
    }
    return wording
        .decider(reason)
        .map("because of "::concat)
        .orElseGet(() -> "for this reason at the time: " + wording.of(reason));
  }

  Optional<String> decider(Noted noted) {
    if (noted.reason() == Condition.STOP_REQUIRED) {
      // Rules give a noun phrase, other words, or none.
      return Optional.of(wording.notes(noted.notes()))
          .filter(words -> words.matches("(the|an?) .+"));
    }
    return wording
        .decider(noted.reason())
        .map(noun -> Wording.note(noun, wording.notes(noted.notes())));
  }

  Optional<String> decider(RelatedRule related) {
    return wording.is(Length.SHORTEST)
        ? Optional.of(wording.of(Topic.RULE.of(related.rule())) + " for " + related.other())
        : wording
            .decider(related.reason())
            .map(noun -> Wording.note(noun, wording.clauses().placedBy(related)));
  }

  Optional<String> decider(AfterEvent after) {
    return wording
        .decider(after.reason())
        .map(noun -> noun + wording.events().after(after.event()));
  }

  Optional<String> decider(OwnRule rule) {
    return Optional.of(
        Wording.note(
            wording.of(Topic.RULE.of(rule.rule())), wording.is(Length.SHORT) ? "" : rule.note()));
  }

  Optional<String> decider(LocationBan ban) {
    return Optional.of(
        LocationConstraint.isMadeByCommand(ban.id())
            ? "a ban by a command"
            : ObstacleWording.constraint(ban.id()));
  }

  Optional<String> decider(Shortage shortage) {
    return Optional.of(
        Wording.note(
            "a lack of capacity on " + shortage.node(), wording.obstacles().users(shortage)));
  }

  Optional<String> decider(OtherAction other) {
    return Optional.of(ObstacleWording.action(other));
  }

  Optional<String> decider(Colocated colocated) {
    if (colocated.further() != null) {
      return deciderOfCause(colocated);
    }
    if (colocated.rule() != null) {
      return Optional.of(wording.of(Topic.RULE.of(colocated.rule())));
    }
    String id = colocated.colocation().id();
    String noun = id.startsWith("#") ? "its colocation" : "the colocation `%s`".formatted(id);
    return Optional.of(noun + " with " + ObstacleWording.other(colocated));
  }

  Optional<String> decider(About about) {
    return about.topic() == Topic.UNHEALTHY
        ? Optional.of(wording.say("the health of %s", about.names()))
        : Optional.empty();
  }

  Optional<String> decider(Condition condition) {
    return switch (condition) {
      case NO_QUORUM -> Optional.of("a loss of quorum");
      case PARAMETERS_CHANGED -> Optional.of("a change of its parameters");
      case AGENT_REPLACED -> Optional.of("a change of its agent");
      default -> Optional.empty();
    };
  }

  /** Follows a chain of reasons. One with several causes has no single decider. */
  Optional<String> deciderOfCause(Reason reason) {
    return reason.causes().size() == 1 ? wording.decider(reason.causes().get(0)) : Optional.empty();
  }
}
