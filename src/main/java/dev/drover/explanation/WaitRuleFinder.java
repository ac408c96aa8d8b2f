package dev.drover.explanation;

import dev.drover.model.fact.BanUntil;
import dev.drover.model.fact.StartNotBefore;
import dev.drover.model.plan.TimedWaits.Wait;
import dev.drover.rules.Conclusion;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the rule that makes a resource wait, or bans it for some time. */
final class WaitRuleFinder {
  private WaitRuleFinder() {}

  static Optional<String> find(ExplanationContext context, Wait wait) {
    Stream<StartNotBefore> starts =
        context.conclusions.facts(StartNotBefore.class).stream()
            .filter(fact ->
                wait.isContinuedBy(new Wait(fact.resource(), null, wait.until(), fact.reason())));
    Stream<BanUntil> bans =
        context.conclusions.facts(BanUntil.class).stream()
            .filter(fact -> {
              String node = context.nodeName(fact.node());
              return wait.isContinuedBy(
                  new Wait(fact.resource(), node, wait.until(), fact.reason()));
            });
    return Stream.<Object>concat(starts, bans)
        .flatMap(fact -> context.conclusions.conclusionsOf(fact).stream())
        .map(Conclusion::rule)
        .findFirst();
  }
}
