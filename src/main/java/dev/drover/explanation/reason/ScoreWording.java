package dev.drover.explanation.reason;

import dev.drover.explanation.reason.NodeScore.Factor;
import dev.drover.explanation.reason.NodeScore.Origin;
import dev.drover.explanation.reason.NodeScore.Part;
import dev.drover.explanation.reason.Reason.Contest;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Reason.NegativeAgentScore;
import dev.drover.explanation.reason.Reason.NegativeScore;
import dev.drover.explanation.reason.Reason.NoPromotionScore;
import dev.drover.explanation.reason.Reason.Outscored;
import dev.drover.explanation.reason.Reason.Tie;
import dev.drover.explanation.reason.Reason.Together;
import dev.drover.explanation.reason.Reason.Via;
import dev.drover.explanation.reason.Reason.Wins;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Puts the reasons about scores into words. Amounts are left to the table of scores. */
final class ScoreWording {
  private final Wording wording;

  ScoreWording(Wording wording) {
    this.wording = wording;
  }

  String of(Outscored scores) {
    String claim =
        switch (scores.contest()) {
          case PLACEMENT -> "its score there is the highest";
          case PROMOTION -> "its promotion score there is the highest";
          case WAITING ->
              "it waits for other resources to move first, although its score on %s is higher"
                  .formatted(scores.higher().node());
        };
    return claim + factors(scores, scores.higher().unit());
  }

  String of(Reason.Outweighed scores) {
    if (!wording.style().isPlain()) {
      return wording.of(scores.comparison());
    }
    return wording.of(scores.health())
        + (wording.is(Wording.Length.SHORT) ? "" : ", and scores lower");
  }

  String of(Together together) {
    Outscored scores = together.find(Outscored.class).orElseThrow();
    Via primary = together.reason().end();
    String role = primary.link() == Link.PROMOTED_THERE ? "the promoted instance of " : "";
    String claim =
        scores.higher().unit().equals(together.unit())
            ? together.unit() + " as a whole scores highest there"
            : "it scores highest there together with " + role + primary.name();
    String comparison = claim + factors(scores, together.unit());
    return together
        .find(Each.class)
        .map(obstacles -> afterObstacles(primary, obstacles, comparison))
        .orElse(comparison);
  }

  String of(NegativeScore negative) {
    NodeScore score = negative.score();
    List<String> parts =
        score.parts().stream()
            .filter(part -> part.score().isNegative())
            .map(part ->
                Optional.ofNullable(part.separation())
                    .map(Phrases::of)
                    .orElseGet(() -> describe(part, score.unit(), List.of())))
            .distinct()
            .limit(wording.length().maxClauses)
            .toList();
    return claim(negative) + (parts.isEmpty() ? "" : ", because of " + wording.list(parts));
  }

  String of(NegativeAgentScore agent) {
    return wording.say(
        "its agent has set a negative promotion score on %s (%s=%s)",
        agent.node(), agent.attribute(), agent.score());
  }

  String of(NoPromotionScore missing) {
    return "no node has a promotion score, because its agent has not set `%s` on %s"
        .formatted(
            missing.attribute(), wording.list(List.copyOf(missing.reason().byName().keySet())));
  }

  String of(Tie tie) {
    return "%s has the same %sscore of %s, %sand %s"
        .formatted(
            tie.other(),
            tie.contest() == Contest.PROMOTION ? "promotion " : "",
            tie.score(),
            tie.lacksStickiness() ? "no `resource-stickiness` keeps it there, " : "",
            wording.of(tie.reason()));
  }

  String of(Wins wins) {
    return Phrases.of(wins.tieBreak()).formatted(wins.node());
  }

  /**
   * Puts first what keeps a primary from other nodes. Only the state of a node needs no subject.
   */
  private String afterObstacles(Via primary, Each obstacles, String comparison) {
    boolean isPlain = obstacles.causes().stream().allMatch(Wording::isPlain);
    return wording.of(isPlain ? obstacles : new Via(primary.link(), primary.name(), obstacles))
        + (wording.is(Wording.Length.SHORT) ? "" : Phrases.of(Joint.AMONG_THE_REST) + comparison);
  }

  private String claim(NegativeScore negative) {
    return wording.say(
        negative.contest() == Contest.PROMOTION
            ? "its promotion score on %s is %s"
            : "its score for %s is %s",
        negative.score().node(),
        negative.score().total());
  }

  /** Returns a noun phrase for what makes a score the highest. */
  Optional<String> decider(Reason reason) {
    return reason
        .find(Outscored.class)
        .filter(scores -> !scores.decisive().isEmpty())
        .map(scores ->
            list(
                decisive(scores),
                reason instanceof Together together ? together.unit() : scores.higher().unit()));
  }

  private String factors(Outscored scores, String unit) {
    if (scores.decisive().isEmpty()) {
      return "";
    }
    List<Factor> decisive = decisive(scores);
    List<Factor> against =
        Stream.ofNullable(scores.against())
            .flatMap(factor -> withSeparation(factor, scores))
            .filter(factor -> decisive.stream().noneMatch(factor::hasSameSource))
            .toList();
    return ", because of "
        + list(decisive, unit)
        + (against.isEmpty() || wording.is(Wording.Length.SHORTER)
            ? ""
            : ", despite " + list(against, unit));
  }

  private List<Factor> decisive(Outscored scores) {
    return scores.decisiveWithCauses().stream()
        .flatMap(factor -> withSeparation(factor, scores))
        .toList();
  }

  /**
   * Replaces a reversed score of a dependent with the colocation that keeps the two apart. Only a
   * user's rule is named too.
   */
  private static Stream<Factor> withSeparation(Factor factor, Outscored scores) {
    Factor separation =
        scores
            .partsOf(factor)
            .flatMap(part -> Stream.ofNullable(part.separation()))
            .findFirst()
            .orElse(null);
    if (separation == null) {
      return Stream.of(factor);
    }
    return factor.origin() == Origin.OWN_RULE
        ? Stream.of(factor, separation)
        : Stream.of(separation);
  }

  /** Lists factors. The members of a group count as one, and so does the stickiness of all. */
  private String list(List<Factor> factors, String unit) {
    List<String> sticky =
        factors.stream().filter(Factor::isStickiness).map(Factor::unit).distinct().toList();
    List<String> others = sticky.stream().filter(each -> !each.equals(unit)).toList();
    Factor first = factors.stream().filter(Factor::isStickiness).findFirst().orElse(factors.get(0));
    String stickiness;
    if (!sticky.contains(unit)) {
      stickiness = stickinessOf(first, wording.list(others));
    } else if (others.isEmpty()) {
      stickiness = Phrases.of(first);
    } else {
      stickiness = Phrases.of(first) + " and that of " + wording.list(others);
    }
    return Wording.join(
        factors.stream()
            .map(factor -> factor.isStickiness() ? stickiness : withOwner(factor, unit))
            .distinct()
            .limit(wording.length().maxClauses)
            .toList(),
        " and ");
  }

  /** Names a factor, and the resource that it belongs to unless that is obvious. */
  private String withOwner(Factor factor, String unit) {
    boolean isObvious = factor.unit().equals(unit) || factor.origin() == Origin.AGENT;
    return wording.glossary().of(factor) + (isObvious ? "" : " for " + factor.unit());
  }

  /** Returns a row of the table of a unit's scores. Its own members are named one by one. */
  String describe(Part part, String unit, List<String> scored) {
    Factor factor = part.factor();
    List<String> owners;
    if (factor.owners().isEmpty()) {
      owners = scored;
    } else if (factor.unit().equals(unit)) {
      owners = factor.owners();
    } else {
      owners = List.of(factor.unit());
    }
    return Wording.note(describe(factor, owners), wording.notes(part.notes()));
  }

  String describe(Factor factor, List<String> owners) {
    if (owners.isEmpty()) {
      return wording.glossary().of(factor);
    }
    if (factor.isStickiness()) {
      return stickinessOf(factor, wording.list(owners));
    }
    return wording.glossary().of(factor) + " for " + wording.list(owners);
  }

  private static String stickinessOf(Factor factor, String owners) {
    return (factor.origin() == Origin.STICKINESS
            ? "the `resource-stickiness` of "
            : "the default stickiness of ")
        + owners;
  }
}
