package dev.drover.scheduler.explanation;

import dev.drover.model.Role;
import dev.drover.model.fact.Ban;
import dev.drover.model.fact.BanUntil;
import dev.drover.model.fact.Frozen;
import dev.drover.model.fact.PromotionNotAllowed;
import dev.drover.model.fact.RoleBlocked;
import dev.drover.model.fact.RoleLimit;
import dev.drover.model.fact.StartNotAllowed;
import dev.drover.model.fact.StartNotBefore;
import dev.drover.model.fact.Stays;
import dev.drover.rules.Conclusion;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Names the user's rule that holds or bans a resource, and until when.
 *
 * <p>A whole copy of the rules does not say which ones are the user's. There, a rule is named if
 * its conclusion has no other known cause.
 */
final class OwnRuleWording {
  /** The end of the year 9999; a later time cannot be shown as a date. */
  private static final long LATEST_TIME = 253_402_300_799L;

  private final ConclusionIndex conclusions;
  private final FactWording wording;
  private final Set<String> policyRules;
  private final boolean isEditedCopy;

  OwnRuleWording(DecisionTracer tracer, ConclusionIndex conclusions, FactWording wording) {
    this.conclusions = conclusions;
    this.wording = wording;
    this.policyRules =
        tracer.rules().rules().stream()
            .filter(RuleDescription::isFromPolicy)
            .map(RuleDescription::name)
            .collect(Collectors.toSet());
    this.isEditedCopy = tracer.hasOwnRules() && policyRules.isEmpty();
  }

  /** The end of a wait in seconds since 1970, and the reason that its rule gives. */
  private record Wait(long end, String reason) {}

  /** Returns words such as {@code the rule "…"} if a user's rule has concluded a fact. */
  Optional<String> findRule(Object fact) {
    return conclusions.conclusionsOf(fact).stream()
        .map(Conclusion::rule)
        .filter(
            rule ->
                policyRules.contains(rule)
                    || isTimed(fact)
                    || (isEditedCopy && !wording.hasKnownCause(fact)))
        .findFirst()
        .map("the rule \"%s\""::formatted);
  }

  /** Returns whether a fact ends at a known time. */
  boolean isTimed(Object fact) {
    return findWait(fact).isPresent();
  }

  /** Describes a fact that applies on all nodes; empty if it is not from a user's rule. */
  Optional<String> describe(Object fact) {
    boolean limitsPromotion =
        fact instanceof PromotionNotAllowed
            || (fact instanceof RoleLimit limit && limit.role() != Role.STOPPED);
    return describe(
        fact,
        limitsPromotion
            ? "prevents its promotion"
            : fact instanceof StartNotAllowed
                    || fact instanceof RoleBlocked
                    || fact instanceof Frozen
                ? "holds it back"
                : fact instanceof Stays ? "leaves it as it is" : "keeps it stopped");
  }

  /**
   * Describes a fact; empty if it is not from a user's rule.
   *
   * @param effect a verb phrase, such as {@code bans it from n1}
   */
  Optional<String> describe(Object fact, String effect) {
    return findRule(fact)
        .map(
            rule ->
                findWait(fact)
                    .map(
                        wait ->
                            "%s %s until %s (%s)"
                                .formatted(
                                    rule,
                                    effect,
                                    PastEventWording.date(Math.min(wait.end(), LATEST_TIME) * 1000),
                                    wait.reason()))
                    .orElseGet(
                        () ->
                            Reason.withDetails(
                                    rule + " " + effect,
                                    Objects.requireNonNullElse(FactWording.reasonOf(fact), ""))
                                + wording
                                    .describeSource(fact)
                                    .map(", because "::concat)
                                    .orElse("")));
  }

  /** The scheduler implies a ban or a withheld start with the rule and the sources of a wait. */
  private Optional<Wait> findWait(Object fact) {
    Stream<Wait> waits = Stream.empty();
    if (fact instanceof Ban ban) {
      waits =
          conclusions.factsAbout(ban.node(), BanUntil.class, BanUntil::node).stream()
              .filter(wait -> haveSameOrigin(wait, ban))
              .map(wait -> new Wait(wait.time(), wait.reason()));
    } else if (fact instanceof StartNotAllowed || fact instanceof RoleBlocked) {
      waits =
          conclusions.facts(StartNotBefore.class).stream()
              .filter(wait -> haveSameOrigin(wait, fact))
              .map(wait -> new Wait(wait.time(), wait.reason()));
    }
    return waits.max(Comparator.comparingLong(Wait::end));
  }

  private boolean haveSameOrigin(Object wait, Object fact) {
    return conclusions.conclusionsOf(wait).stream()
        .anyMatch(
            found ->
                conclusions
                    .conclusionsOf(fact)
                    .contains(new Conclusion(fact, found.rule(), found.sources())));
  }
}
