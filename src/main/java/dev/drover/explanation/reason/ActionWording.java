package dev.drover.explanation.reason;

import dev.drover.explanation.reason.Reason.About;
import dev.drover.explanation.reason.Reason.Change;
import dev.drover.explanation.reason.Reason.ChangeKind;
import dev.drover.explanation.reason.Reason.Colocated;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Reason.NeedsFencing;
import dev.drover.explanation.reason.Reason.Pair;
import dev.drover.explanation.reason.Reason.Reported;
import dev.drover.explanation.reason.Reason.Started;
import dev.drover.explanation.reason.Reason.Tie;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Reason.Via;
import dev.drover.explanation.reason.Reason.WasFenced;
import dev.drover.model.fact.Colocation;
import dev.drover.model.status.InstanceName;

/** Puts into words why an action happens: what it is part of, and what has caused that. */
final class ActionWording {
  private final Wording wording;

  ActionWording(Wording wording) {
    this.wording = wording;
  }

  String of(Change change) {
    Cause cause = causeOf(change.reason());
    String opening =
        switch (change.kind()) {
          case MOVES_FROM -> "it moves from %s";
          case MOVES_TO -> "it moves to %s";
          case ROLE_MOVES_FROM -> "the promoted role moves from %s";
          case ROLE_MOVES_TO -> "the promoted role moves to %s";
          case RESTARTS -> "it restarts";
          case STARTS -> "it is not running; %s is chosen";
          case IS_PROMOTED -> "an instance has to be promoted; %s is chosen";
          case RESUMES -> "it can run again";
          case ENDS -> "it cannot continue there";
        };
    return change.kind() == ChangeKind.ENDS && !cause.isNoun
        ? cause.text
        : opening.formatted(change.node()) + ", " + cause.afterBecause();
  }

  String of(Started started) {
    String origin =
        started
            .origin()
            .find(Tie.class)
            .filter(tie -> started.origin().find(Each.class).isEmpty())
            .map(tie -> "because the scores were equal and " + wording.of(tie.reason()))
            .orElseGet(() -> wording.summaries().toRemember(started.origin()));
    String stay =
        wording.decider(started.reason()).map("; it stays because of "::concat).orElse("");
    return "it started there, " + origin + (wording.is(Wording.Length.SHORTER) ? "" : stay);
  }

  /** A noun phrase or a clause. */
  private record Cause(String text, boolean isNoun) {
    static Cause clause(String text) {
      return new Cause(text, false);
    }

    String afterBecause() {
      return (isNoun ? "because of " : "because ") + text;
    }
  }

  private Cause causeOf(Reason cited) {
    Reason reason = cited.bare();
    if (reason instanceof Each each && each.causes().size() == 1) {
      return causeOf(each.causes().get(0));
    } else if (reason instanceof Pair pair && pair.joint() == Joint.AMONG_THE_REST) {
      return causeOf(pair.first());
    } else if (reason instanceof Tie tie) {
      return Cause.clause("the scores are equal and " + wording.of(tie.reason()));
    } else if (reason instanceof About about && about.topic() == Topic.UNIT_FAILED) {
      return new Cause(wording.of(about), true);
    } else if (reason instanceof Reported reported) {
      return Cause.clause(wording.glossary().namingNode(reported.node(), reported.text()));
    } else if (reason instanceof NeedsFencing fencing) {
      return Cause.clause(
          Wording.note(fencing.node() + " has to be fenced", wording.of(fencing.reason())));
    } else if (reason instanceof WasFenced fenced) {
      return Cause.clause(describe(fenced));
    } else if (reason instanceof Via via && via.link() == Link.PRIMARY_THERE) {
      return Cause.clause("it must run with " + InstanceName.primitiveOf(via.name()));
    } else if (reason instanceof Via via && via.link() == Link.PROMOTED_THERE) {
      return Cause.clause("it must run with the promoted instance of " + via.name());
    } else if (reason instanceof Colocated apart && isSeparation(apart)) {
      return Cause.clause(
          "%s needs %s, and they cannot share a node"
              .formatted(ObstacleWording.other(apart), apart.node()));
    }
    return wording
        .decider(reason)
        .map(noun -> new Cause(noun, true))
        .orElseGet(() -> Cause.clause(wording.of(reason)));
  }

  private static boolean isSeparation(Colocated colocated) {
    return colocated.further() == null
        && colocated.rule() == null
        && colocated.colocation().score().isMinusInfinity()
        && colocated.colocation().nodeAttribute().equals(Colocation.NODE);
  }

  /** The row of the fencing has its time. */
  private String describe(WasFenced fenced) {
    return fenced.fencing().isConfirmed()
        ? "an operator confirmed that %s is off".formatted(fenced.node())
        : Wording.note(
            fenced.node() + " was fenced",
            wording.glossary().past(fenced.node(), fenced.fencing().reason()));
  }
}
